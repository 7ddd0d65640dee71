import type { ReasonCode } from "../reasons/reason-codes.ts";

/**
 * A part of the rule that decides when a commit is deployed: its clauses in order, by their names in fleet-facts §1.3. A clause
 * returns null if it holds, and else why not. They have names so that a test can omit one and show why it is needed.
 */
export type Clauses<Checked> = Readonly<Record<string, (subject: Checked) => Broken | null>>;

export interface Broken {
  readonly code: ReasonCode;
  /** Fleet's message, or "". Untrusted. */
  readonly message: string;
}

export function broken(code: ReasonCode, message = ""): Broken {
  return { code, message };
}

/** The first clause that does not hold; null if all do. */
export function firstBroken<Checked>(clauses: Clauses<Checked>, subject: Checked): Broken | null {
  for (const clause of Object.values(clauses)) {
    const found = clause(subject);
    if (found !== null) return found;
  }
  return null;
}

export function allBroken<Checked>(clauses: Clauses<Checked>, subject: Checked): Broken[] {
  return Object.values(clauses)
    .map((clause) => clause(subject))
    .filter((it) => it !== null);
}
