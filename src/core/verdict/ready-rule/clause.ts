import type { ReasonCode } from "../reasons/reason-codes.ts";

/**
 * A part of the rule that decides when a commit is deployed: its clauses in order, by their names in fleet-facts §1.3. A clause
 * returns null if it holds, and otherwise the violation. Clauses have names so that a test can omit one and show why it is
 * needed.
 */
export type Clauses<Subject> = Readonly<Record<string, (subject: Subject) => Violation | null>>;

export interface Violation {
  readonly code: ReasonCode;
  /** Fleet's message, or "". Untrusted. */
  readonly message: string;
}

export function newViolation(code: ReasonCode, message = ""): Violation {
  return { code, message };
}

/** The first clause that does not hold; null if all do. */
export function findViolation<Subject>(clauses: Clauses<Subject>, subject: Subject): Violation | null {
  for (const clause of Object.values(clauses)) {
    const found = clause(subject);
    if (found !== null) return found;
  }
  return null;
}

export function listViolations<Subject>(clauses: Clauses<Subject>, subject: Subject): Violation[] {
  return Object.values(clauses)
    .map((clause) => clause(subject))
    .filter((it) => it !== null);
}
