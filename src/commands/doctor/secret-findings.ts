import { type PreflightRuleUse, isMutedUse } from "../../core/active-rules/preflight/rule-uses.ts";
import { formatNameList } from "../../core/message/sentences/names.ts";
import type { SecretReference } from "../../core/notification/rule.ts";
import { verifySecrets } from "../../engine/check-secrets.ts";
import { type UserReader, forbidden } from "../../kubernetes/install/user-reader.ts";
import { resources } from "../../kubernetes/resources.ts";
import { getSecretValue } from "../../kubernetes/secret-reader.ts";
import { SecretMissingError } from "../../secrets/secret-missing-error.ts";
import { UnusableSecretError } from "../../secrets/unusable-secret-error.ts";
import { type DoctorFinding, createNotCheckedFinding } from "./finding.ts";
import type { RemedyBuilder } from "./remedies.ts";
import { SecretOwnerFinder } from "./secret-owners.ts";
import { type DoctorSecretProblem, buildSecretRemedy } from "./secret-remedies.ts";
import { type RequiredKey, createSecretFinding, getSecretPath, listRequiredKeys } from "./secret-uses.ts";

interface SecretCheckContext {
  readonly reader: UserReader;
  readonly remedies: RemedyBuilder;
}

type Problem = Pick<DoctorSecretProblem, "kind" | "why">;

/**
 * Reads the Secrets of these rules with the user's permissions, and validates them as `run` does. No value leaves this function.
 */
export async function findSecretProblems(
  uses: readonly PreflightRuleUse[],
  context: SecretCheckContext,
): Promise<readonly DoctorFinding[]> {
  const failures: (RequiredKey & Problem)[] = [];
  const unreadable = new Set<string>();
  for (const group of Map.groupBy(listRequiredKeys(uses), (it) => `${getSecretPath(it)} ${it.key} ${it.need.key}`).values()) {
    const [first] = group as [RequiredKey];
    const problem = await findProblem(first, context);
    if (problem === forbidden) unreadable.add(getSecretPath(first));
    else if (problem !== null) for (const it of group) failures.push({ ...it, ...problem });
  }
  // A destination may be suspended because it has no Secret yet. One without the label may have worked before an upgrade.
  const reported = failures.filter((it) => it.kind === "unlabelled" || !isMutedUse(it.use));
  const owners = new SecretOwnerFinder(context.reader);
  const findings: DoctorFinding[] = [];
  for (const group of Map.groupBy(reported, (it) => `${getSecretPath(it)} ${it.kind} ${it.why}`).values()) {
    const [first] = group as [RequiredKey & Problem];
    const keys = [...new Set(group.map((it) => it.key))];
    const problem = { ...first, keys, owner: await owners.find(first) };
    const { found, remedy, commands } = buildSecretRemedy(first, problem, context.remedies);
    findings.push(createSecretFinding(group, found, { message: remedy, commands }));
  }
  if (unreadable.size > 0) findings.push(createNotCheckedFinding(`The Secret ${formatNameList([...unreadable], 0)}`, "get it"));
  return findings;
}

class SecretForbiddenError extends Error {}

function createSecretGetter({ reader }: SecretCheckContext): (reference: SecretReference) => Promise<string> {
  return async (reference) => {
    const object = await reader.get(resources.secrets, reference);
    if (object === forbidden) throw new SecretForbiddenError();
    return getSecretValue(object, reference);
  };
}

async function findProblem(required: RequiredKey, context: SecretCheckContext): Promise<Problem | typeof forbidden | null> {
  const readSecret = createSecretGetter(context);
  try {
    await readSecret(required);
  } catch (error) {
    if (error instanceof SecretForbiddenError) return forbidden;
    if (error instanceof SecretMissingError) return { kind: error.finding.problem };
    throw error;
  }
  const error = await verifySecrets(required.need, { readSecret }, context.reader.signal).catch((it: unknown) => it);
  const isSameKey = (it: SecretReference) => getSecretPath(it) === getSecretPath(required) && it.key === required.key;
  return error instanceof UnusableSecretError && isSameKey(error.reference) ? { kind: "unusable", why: error.why } : null;
}
