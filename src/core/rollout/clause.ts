import type { ReasonCode } from "./reason-codes.ts";

/**
 * One clause of the rule that decides when a commit is deployed (fleet-facts §1.3). The rule is a list of clauses, so that a test
 * can omit one and show why it is needed.
 */
export interface Clause<Subject> {
  /** The name in fleet-facts: "job", "nonModified", … Unique in its list. */
  readonly name: string;
  /** null if the clause holds; else why not. */
  broken(subject: Subject): Broken | null;
}

export interface Broken {
  readonly code: ReasonCode;
  /** Fleet's message, or "". Untrusted. */
  readonly message: string;
}

/** Most broken clauses have only a code and no message. */
export function broken(code: ReasonCode, message = ""): Broken {
  return { code, message };
}

/** The first clause that does not hold; null if all do. */
export function firstBroken<Subject>(clauses: readonly Clause<Subject>[], subject: Subject): Broken | null {
  for (const clause of clauses) {
    const found = clause.broken(subject);
    if (found !== null) return found;
  }
  return null;
}

export function allBroken<Subject>(clauses: readonly Clause<Subject>[], subject: Subject): Broken[] {
  const found: Broken[] = [];
  for (const clause of clauses) {
    const one = clause.broken(subject);
    if (one !== null) found.push(one);
  }
  return found;
}
