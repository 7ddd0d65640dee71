import { buildShellCommand } from "../../core/text/shell-command.ts";
import type { RegisteredApp } from "../../hosts/github/convert-manifest.ts";
import type { KubernetesClient } from "../../kubernetes/client.ts";
import { KubernetesError, hasStatus } from "../../kubernetes/kubernetes-error.ts";
import { probeList } from "../../kubernetes/list-each.ts";
import { toResourcePath } from "../../kubernetes/resource-path.ts";
import { resources } from "../../kubernetes/resources.ts";

/** The Secret that deploy/signalman.yaml reads. Its keys are environment variables of `run`. */
export const appSecretName = "signalman-github-app";

/** The Secret with an App's keys, which is created once and never overwritten: another App's keys may be in use. */
export class AppSecret {
  readonly #client: KubernetesClient;
  readonly namespace: string;
  /** `signalman/signalman-github-app` */
  readonly name: string;
  /** True once a request has had an unknown outcome. A later conflict then means that this request succeeded. */
  #mayBeStored = false;

  constructor(client: KubernetesClient, namespace: string) {
    this.#client = client;
    this.namespace = namespace;
    this.name = `${namespace}/${appSecretName}`;
  }

  /**
   * Creates the namespace if it is missing, and throws if a dry run cannot create the Secret. Call it before registering, because
   * GitHub returns the keys only once.
   */
  async prepare(signal: AbortSignal, onNewNamespace: () => void): Promise<void> {
    const dryRun = () => this.#create({ APP_ID: "0" }, { signal, query: { dryRun: "All" } });
    try {
      await dryRun().catch(async (error: unknown) => {
        if (!hasStatus(error, 404) || !(await this.#createNamespace(signal))) throw error;
        onNewNamespace();
        await dryRun();
      });
    } catch (error) {
      const explanation = this.#explainError(error);
      throw explanation === "" ? error : new Error(explanation, { cause: error });
    }
  }

  /**
   * Returns false if the user may not create it, or if the cluster has no Fleet: the kubeconfig then probably names the wrong
   * cluster.
   */
  async #createNamespace(signal: AbortSignal): Promise<boolean> {
    const namespace = { apiVersion: "v1", kind: "Namespace", metadata: { name: this.namespace } };
    try {
      await probeList(this.#client, resources.gitRepos, signal);
      await this.#client.create(toResourcePath(resources.namespaces, {}), namespace, { signal });
      return true;
    } catch (error) {
      if (hasStatus(error, 403) || hasStatus(error, 404)) return false;
      throw error;
    }
  }

  /** Creates the Secret. Cannot be aborted, because there is no other copy of the keys. May be repeated. Throws KubernetesError. */
  async store(app: RegisteredApp, variables: Readonly<Record<string, string>>): Promise<void> {
    const { id, privateKey, webhookSecret } = app;
    const keys = { APP_ID: String(id), PRIVATE_KEY: privateKey, ...(webhookSecret !== "" && { WEBHOOK_SECRET: webhookSecret }) };
    try {
      await this.#create({ ...keys, ...variables }, { signal: new AbortController().signal, query: {} });
    } catch (error) {
      if (hasStatus(error, 409) && this.#mayBeStored) return;
      this.#mayBeStored ||= error instanceof KubernetesError && error.isOutcomeUnknown;
      throw error;
    }
  }

  async #create(
    values: Readonly<Record<string, string>>,
    options: { readonly signal: AbortSignal; readonly query: Readonly<Record<string, string>> },
  ): Promise<void> {
    const { namespace } = this;
    const data = Object.entries(values).map(([key, value]) => [key, Buffer.from(value).toString("base64")]);
    const labels = { "app.kubernetes.io/name": "signalman" };
    const secret = {
      apiVersion: "v1",
      kind: "Secret",
      type: "Opaque",
      metadata: { name: appSecretName, namespace, labels },
      data: Object.fromEntries(data) as Record<string, string>,
    };
    await this.#client.create(toResourcePath(resources.secrets, { namespace }), secret, options);
  }

  /** The message for an error about the Secret; "" for other errors. */
  #explainError(error: unknown): string {
    const { namespace } = this;
    const status = error instanceof KubernetesError ? error.status : 0;
    if (status === 409) {
      const remove = buildShellCommand(["kubectl", "delete", "secret", appSecretName, { "-n": namespace }]);
      return `Secret ${this.name} already exists, and its keys may be in use. Keep it, or remove it first: ${remove}`;
    }
    const create = buildShellCommand(["kubectl", "create", "namespace", namespace]);
    if (status === 404)
      return `namespace ${namespace} does not exist. If the Fleet controllers run in this cluster, create it: ${create}`;
    if (status === 403)
      return `you do not have permission to create Secret ${this.name}. Request the "create" permission on secrets in namespace ${namespace}`;
    return "";
  }
}
