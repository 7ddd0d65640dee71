import { type Argument, type Options, type ShellCommand, pipeCommands, shellCommand } from "../../core/text/shell-command.ts";
import type { Install } from "../../kubernetes/install/read-install.ts";
import type { Settings } from "../../settings/settings.ts";
import { type HelmValues, helmOptions } from "../helm-options.ts";
import type { Invocation } from "../invocation.ts";
import type { Finding } from "./finding.ts";

export type Remedy = Pick<Finding, "message" | "commands">;

/** Writes commands for the cluster that the reader has asked about, which need not be that of the current context. */
export class Remedies {
  readonly #kubeconfig: Options;
  readonly #context: string | undefined;

  constructor({ kubeconfig, kubeContext }: Pick<Settings, "kubeconfig" | "kubeContext">, env: Invocation["env"]) {
    const isInherited = kubeconfig === "" || kubeconfig === env["KUBECONFIG"];
    this.#kubeconfig = isInherited ? {} : { "--kubeconfig": kubeconfig };
    this.#context = kubeContext || undefined;
  }

  kubectl(...args: readonly Argument[]): ShellCommand {
    return shellCommand(["kubectl", this.#kubeconfig, { "--context": this.#context }, ...args]);
  }

  helm(...args: readonly Argument[]): ShellCommand {
    return shellCommand(["helm", this.#kubeconfig, { "--kube-context": this.#context }, ...args]);
  }

  /** `env` has assignments, such as `GHE_HOST=github.example.com`. */
  signalman(args: readonly Argument[], env: readonly string[] = []): ShellCommand {
    const program = [...(env.length === 0 ? [] : ["env", ...env]), "bin/signalman"];
    return shellCommand([...program, ...args, this.#kubeconfig, { "--context": this.#context }]);
  }

  /** Unlike `kubectl apply`, the command cannot replace an object of the same name. */
  createNotification(metadata: { readonly name: string; readonly namespace: string }, spec: object): ShellCommand {
    const manifest = JSON.stringify({ apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata, spec });
    return pipeCommands(shellCommand(["echo", manifest]), this.kubectl("create", { "--filename": "-" }));
  }

  /**
   * Changes these values and keeps all others. It also restores the chart's objects that were deleted or changed by hand.
   * Fleet would undo the command, so an install from git gets the values instead. `inputs` are values that the user supplies.
   */
  upgrade(install: Install, { message, values = {}, inputs = [] }: Upgrade): Remedy {
    if (install.isFromGit) {
      const listed = Object.entries(values).map(([path, value]) => `${path}: ${JSON.stringify(value)}`);
      const change = listed.length > 0 ? `change its Helm values in git (${listed.join(", ")})` : "do that through its GitRepo";
      return { message: `${message} Fleet deploys Signalman, so ${change}.`, commands: [] };
    }
    const options = { "--namespace": install.namespace, "--reset-then-reuse-values": true, "--wait": true } as const;
    return {
      message,
      commands: [this.helm("upgrade", install.release, "deploy/chart", options, ...helmOptions(values), ...inputs)],
    };
  }

  /** Sets a variable of `run`. With Helm, that is done by `values`. */
  setting(install: Install, { variable, ...upgrade }: Upgrade & { readonly variable: string }): Remedy {
    if (install.release !== "") return this.upgrade(install, upgrade);
    const deployments = install.shards.map((it) => `deployment/${it.deployment}`);
    const command = this.kubectl("set", "env", ...deployments, { "--namespace": install.namespace }, variable);
    return { message: upgrade.message, commands: [command] };
  }
}

interface Upgrade {
  readonly message: string;
  readonly values?: HelmValues;
  readonly inputs?: readonly Options[];
}
