import type { GitHubAccount } from "./github-account.ts";
import { notFound, validationFailed } from "./github-error.ts";

export type DeploymentState = "error" | "failure" | "inactive" | "in_progress" | "queued" | "pending" | "success";

export interface DeploymentStatus {
  readonly id: number;
  readonly state: DeploymentState;
  readonly description: string;
  /** "" for none. */
  readonly environmentUrl: string;
  readonly logUrl: string;
  readonly createdMs: number;
  readonly creator: GitHubAccount;
}

export interface Deployment {
  readonly id: number;
  readonly sha: string;
  readonly ref: string;
  readonly task: string;
  readonly environment: string;
  readonly isProduction: boolean;
  readonly isTransient: boolean;
  readonly description: string | null;
  readonly payload: string | Readonly<Record<string, unknown>>;
  readonly creator: GitHubAccount;
  readonly createdMs: number;
  /** Newest first. */
  readonly statuses: readonly DeploymentStatus[];
}

interface Stamp {
  readonly id: number;
  readonly creator: GitHubAccount;
  readonly createdMs: number;
}

/** In the text of GitHub's documentation, not in its schema (github-facts §1.3). */
const descriptionMax = 140;

/** The deployments of one repository. An environment's active deployment is the newest with the state `success`. */
export class Deployments {
  readonly #byId = new Map<number, Deployment>();

  add(draft: Omit<Deployment, keyof Stamp | "statuses">, stamp: Stamp): Deployment {
    const deployment = { ...draft, ...stamp, statuses: [] };
    this.#byId.set(stamp.id, deployment);
    return deployment;
  }

  /** Throws 404 if there is no such deployment. */
  get(id: number): Deployment {
    const found = this.#byId.get(id);
    if (found === undefined) throw notFound();
    return found;
  }

  /**
   * With `autoInactive`, a success makes earlier successes of the same environment inactive, except in production (github-facts
   * §1.3; transient environments are not modelled). Throws 404 for an unknown deployment, and 422 if the description is too long.
   */
  addStatus(
    id: number,
    { autoInactive, ...draft }: Omit<DeploymentStatus, keyof Stamp> & { readonly autoInactive: boolean },
    stamp: Stamp,
  ): DeploymentStatus {
    const deployment = this.get(id);
    if (Array.from(draft.description).length > descriptionMax)
      throw validationFailed(
        "DeploymentStatus",
        `description is too long (maximum is ${descriptionMax} characters)`,
        "description",
      );
    const status = { ...stamp, ...draft };
    this.#byId.set(id, { ...deployment, statuses: [status, ...deployment.statuses] });
    if (draft.state === "success" && autoInactive && !deployment.isProduction) this.#retire(deployment, stamp);
    return status;
  }

  /** Newest first. */
  list({
    sha,
    task,
    environment,
  }: {
    sha: string | null;
    task: string | null;
    environment: string | null;
  }): readonly Deployment[] {
    const isWanted = (it: Deployment) =>
      (sha === null || it.sha === sha) &&
      (task === null || it.task === task) &&
      (environment === null || it.environment === environment);
    return [...this.#byId.values()].filter(isWanted).toReversed();
  }

  #retire({ id, environment }: Deployment, stamp: Stamp): void {
    for (const other of this.#byId.values()) {
      if (other.id >= id || other.environment !== environment || other.statuses[0]?.state !== "success") continue;
      this.#byId.set(other.id, {
        ...other,
        statuses: [{ ...stamp, state: "inactive", description: "", environmentUrl: "", logUrl: "" }, ...other.statuses],
      });
    }
  }
}
