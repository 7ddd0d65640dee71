import {
  type ShellArgument,
  type ShellOptions,
  type ShellCommand,
  pipeCommands,
  buildShellCommand,
} from "../../core/text/shell-command.ts";
import type { Install } from "../../kubernetes/install/read-install.ts";
import type { Settings } from "../../settings/settings.ts";
import { resolveInstallPath, getProgramName, readPublishedChart } from "../distribution.ts";
import { type HelmValues, toHelmOptions } from "../helm-options.ts";
import type { Invocation } from "../invocation.ts";
import type { DoctorFinding } from "./finding.ts";

export type DoctorRemedy = Pick<DoctorFinding, "message" | "commands">;

/** Builds commands for the cluster that the user has selected, which need not be that of the current context. */
export class RemedyBuilder {
  readonly #kubeconfig: ShellOptions;
  readonly #context: string | undefined;
  readonly #program: string;
  readonly #publishedChart = readPublishedChart();
  readonly #chart = this.#publishedChart ?? resolveInstallPath("deploy/chart");

  constructor({ kubeconfig, kubeContext }: Pick<Settings, "kubeconfig" | "kubeContext">, env: Invocation["env"]) {
    const isInherited = kubeconfig === "" || kubeconfig === env["KUBECONFIG"];
    this.#kubeconfig = isInherited ? {} : { "--kubeconfig": kubeconfig };
    this.#context = kubeContext || undefined;
    this.#program = getProgramName(env);
  }

  kubectl(...args: readonly ShellArgument[]): ShellCommand {
    return buildShellCommand(["kubectl", this.#kubeconfig, { "--context": this.#context }, ...args]);
  }

  helm(...args: readonly ShellArgument[]): ShellCommand {
    return buildShellCommand(["helm", this.#kubeconfig, { "--kube-context": this.#context }, ...args]);
  }

  /** `env` has assignments, such as `GHE_HOST=github.example.com`. */
  signalman(args: readonly ShellArgument[], env: readonly string[] = []): ShellCommand {
    const program = [...(env.length === 0 ? [] : ["env", ...env]), this.#program];
    return buildShellCommand([...program, ...args, this.#kubeconfig, { "--context": this.#context }]);
  }

  /** Unlike `kubectl apply`, the command cannot replace an object of the same name. */
  createNotification(metadata: { readonly name: string; readonly namespace: string }, spec: object): ShellCommand {
    const manifest = JSON.stringify({ apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata, spec });
    return pipeCommands(buildShellCommand(["echo", manifest]), this.kubectl("create", { "--filename": "-" }));
  }

  /**
   * Installs the chart. A release may already exist, and then keeps its values.
   * `message` is the start of a sentence, such as "To install Signalman".
   */
  install(message: string, namespace: string, values: HelmValues): DoctorRemedy {
    const needsImage = this.#publishedChart === null;
    const command = this.helm(
      "upgrade",
      { "--install": true },
      "signalman",
      this.#chart,
      { "--namespace": namespace, "--create-namespace": true, "--reset-then-reuse-values": true, "--wait": true },
      { "--set": needsImage ? { prefix: "image.repository=", variable: "IMAGE" } : undefined },
      ...toHelmOptions(values),
    );
    return {
      message: `${message}, ${needsImage ? "set IMAGE to your image repository and " : ""}run:`,
      commands: [command],
    };
  }

  /**
   * Changes these values and keeps all others. It also restores the chart's objects that were deleted or changed by hand.
   * Fleet would undo the command, so an install from git gets the values instead. So does a subchart, because the command would
   * replace its parent chart. `inputs` are values that the user supplies.
   */
  upgrade(install: Install, { message, values = {}, inputs = [] }: UpgradeOptions): DoctorRemedy {
    const listed = Object.entries(values).map(([path, value]) => `${path}: ${JSON.stringify(value)}`);
    const change = `change ${install.isSubchart ? "the subchart's" : "its"} Helm values`;
    if (install.isFromGit) {
      const remedy = listed.length > 0 ? `${change} in git (${listed.join(", ")})` : "make the change through its GitRepo";
      return { message: `${message} Signalman is deployed by Fleet, so ${remedy}.`, commands: [] };
    }
    if (install.isSubchart) {
      const remedy = listed.length > 0 ? `${change} (${listed.join(", ")})` : "upgrade that release with its own chart";
      return { message: `${message} Signalman is part of the release ${install.release}, so ${remedy}.`, commands: [] };
    }
    const options = { "--namespace": install.namespace, "--reset-then-reuse-values": true, "--wait": true } as const;
    // Server-side apply fails on a field that was changed by hand. Helm 3 needs no option for that, and rejects this one.
    const mode: ShellOptions = install.isByHelm4 ? { "--server-side=false": true } : {};
    return {
      message,
      commands: [this.helm("upgrade", install.release, this.#chart, options, mode, ...toHelmOptions(values), ...inputs)],
    };
  }

  /** Sets a variable of `run`. With Helm, that is done by `values`. */
  setVariable(install: Install, { variable, ...upgrade }: UpgradeOptions & { readonly variable: string }): DoctorRemedy {
    if (install.release !== "") return this.upgrade(install, upgrade);
    const deployments = install.shards.map((it) => `deployment/${it.deployment}`);
    const command = this.kubectl("set", "env", ...deployments, { "--namespace": install.namespace }, variable);
    return { message: upgrade.message, commands: [command] };
  }
}

interface UpgradeOptions {
  readonly message: string;
  readonly values?: HelmValues;
  readonly inputs?: readonly ShellOptions[];
}
