import { isFleetCredential } from "../core/fleet/is-fleet-credential.ts";
import { projectObject } from "../core/fleet/project.ts";
import type { GitRepoRecord } from "../core/fleet/record.ts";
import type { SecretReference } from "../core/notification/rule.ts";
import { SecretMissingError, fleetCredentialFinding } from "../secrets/secret-missing-error.ts";
import type { KubernetesClient } from "./client.ts";
import { listEach } from "./list-each.ts";
import { resources } from "./resources.ts";
import { SecretReader } from "./secret-reader.ts";

/** Reads a Secret for a command, with the user's permissions. Throws as `SecretReader.read` does. */
export async function readUserSecret(client: KubernetesClient, reference: SecretReference, signal: AbortSignal): Promise<string> {
  try {
    return await new SecretReader({ client, signal }).read(reference);
  } catch (error) {
    if (!(error instanceof SecretMissingError) || error.finding.problem !== "unlabelled") throw error;
    const gitRepos = await listReadableGitRepos(client, reference.namespace, signal);
    throw isFleetCredential(gitRepos, reference) ? new SecretMissingError(reference, fleetCredentialFinding) : error;
  }
}

/** A list that fails is skipped, because the general advice also warns against labeling Fleet's credentials. */
async function listReadableGitRepos(
  client: KubernetesClient,
  namespace: string,
  signal: AbortSignal,
): Promise<readonly GitRepoRecord[]> {
  const gitRepos: GitRepoRecord[] = [];
  const list = (kind: "GitRepo" | "HelmOp") => {
    const onItem = (object: unknown) => {
      const record = projectObject(object, { kind });
      if (record?.kind === "GitRepo") gitRepos.push(record);
    };
    return listEach(client, { resource: kind === "GitRepo" ? resources.gitRepos : resources.helmOps, namespace, onItem }, signal);
  };
  await Promise.allSettled([list("GitRepo"), list("HelmOp")]);
  return gitRepos;
}
