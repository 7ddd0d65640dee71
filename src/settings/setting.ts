export const verbs = [
  "run",
  "demo",
  "check",
  "render",
  "send",
  "explain",
  "status",
  "history",
  "board",
  "wait",
  "record",
  "replay",
  "setup",
] as const;
export type Verb = (typeof verbs)[number];

/** One setting of a command, given by a flag, an environment variable, or both (the flag wins). */
export interface Setting {
  /** The flag without dashes; null if there is only a variable. Secrets are never flags, because `ps` shows flags. */
  readonly flag: string | null;
  /** The letter that kubectl has for the flag, as `n` for `-n`. */
  readonly short?: string;
  readonly variable: string | null;
  /** A conventional alias, such as `https_proxy`. It is read if `variable` is unset. */
  readonly otherVariable?: string;
  /** The placeholder for the value in `--help`; null for a switch. */
  readonly placeholder: string | null;
  /** Reads the text of a value; throws an Error that says what is allowed. null for a switch. */
  readonly parse: ((text: string) => unknown) | null;
  /** True if the flag may be given several times, or the variable holds several, separated by commas. */
  readonly isList?: boolean;
  readonly fallback: unknown;
  readonly isSecret?: boolean;
  readonly usedBy: readonly Verb[];
  readonly description: string;
}
