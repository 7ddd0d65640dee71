import type { NotificationIdentity } from "../../core/notification/rule.ts";
import type { Install } from "../../kubernetes/install/read-install.ts";
import type { Invocation } from "../invocation.ts";
import type { Settings } from "../../settings/settings.ts";
import { shellWord } from "./finding.ts";

/** Values of the chart, by their paths. */
export type HelmValues = Readonly<Record<string, string | boolean | readonly string[]>>;

/** The flags that set these values. A list replaces the one before it. */
export function helmFlags(values: HelmValues): readonly string[] {
  return Object.entries(values).map(([path, value]) =>
    typeof value === "object"
      ? `--set-json ${shellWord(`${path}=${JSON.stringify(value)}`)}`
      : `--set ${shellWord(`${path}=${value}`)}`,
  );
}

/** Writes commands for the cluster that the reader has asked about, which need not be that of the current context. */
export class Remedies {
  readonly #kubeconfig: readonly string[];
  readonly #context: string;

  constructor({ kubeconfig, kubeContext }: Pick<Settings, "kubeconfig" | "kubeContext">, env: Invocation["env"]) {
    const isInherited = kubeconfig === "" || kubeconfig === env["KUBECONFIG"];
    this.#kubeconfig = isInherited ? [] : [`--kubeconfig ${shellWord(kubeconfig)}`];
    this.#context = kubeContext;
  }

  kubectl(rest: string): string {
    return ["kubectl", ...this.#cluster("--context"), rest].join(" ");
  }

  signalman(rest: string): string {
    return ["bin/signalman", rest, ...this.#cluster("--context")].join(" ");
  }

  helm(rest: string): string {
    return ["helm", ...this.#cluster("--kube-context"), rest].join(" ");
  }

  /** Changes these values and keeps all others. It also makes the chart's objects again that were deleted or changed by hand. */
  upgrade({ release, namespace }: Install, values: HelmValues = {}): string {
    const upgrade = `upgrade ${release} deploy/chart --namespace ${namespace} --reset-then-reuse-values --wait`;
    return this.helm([upgrade, ...helmFlags(values)].join(" "));
  }

  /** Sets a variable of `run`. With Helm, that is done by `values`. */
  setting(install: Install, { values, variable }: { values: HelmValues; variable: string }): string {
    if (install.release !== "") return this.upgrade(install, values);
    const deployments = install.shards.map((it) => `deployment/${it.deployment}`).join(" ");
    return this.kubectl(`set env ${deployments} --namespace ${install.namespace} ${shellWord(variable)}`);
  }

  /** A kubectl command about one Notification. */
  about(verb: "edit" | "describe", { kind, namespace, name }: NotificationIdentity): string {
    return this.kubectl(`${verb} ${kind.toLowerCase()} ${name}${namespace === "" ? "" : ` --namespace ${namespace}`}`);
  }

  #cluster(contextFlag: string): readonly string[] {
    return [...this.#kubeconfig, ...(this.#context === "" ? [] : [`${contextFlag} ${shellWord(this.#context)}`])];
  }
}
