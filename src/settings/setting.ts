import type { Subcommand } from "./subcommands.ts";

/** One setting of a command, given by a flag, an environment variable, or both (the flag wins). */
export interface Setting {
  /** The flag without dashes; absent if there is only a variable. Secrets are never flags, because `ps` shows flags. */
  readonly flag?: string;
  /** The letter that kubectl has for the flag, as `n` for `-n`. */
  readonly short?: string;
  readonly variable?: string;
  /** A conventional alias, such as `https_proxy`. It is read if `variable` is unset. */
  readonly otherVariable?: string;
  /** The placeholder for the value in `--help`. A setting without one is a switch. */
  readonly placeholder?: string;
  /** Parses a value, or throws an Error that describes what is allowed. If absent, the value is the text itself. */
  readonly parse?: (text: string) => unknown;
  /** True if the flag may be given several times, or the variable holds several, separated by commas. */
  readonly isList?: boolean;
  /** The value if the setting is not given. Default: "". */
  readonly fallback?: unknown;
  readonly isSecret?: boolean;
  /** Set for a switch that cannot be turned off: the remedy for whoever tries (always-on-flags.ts). */
  readonly alwaysOnRemedy?: string;
  readonly usedBy: readonly Subcommand[];
  /** The usage line shows the flag. The subcommand itself reports that it is missing. */
  readonly isRequired?: boolean;
  /** Must not mention a subcommand. Where the meaning differs, `descriptionFor` replaces it. */
  readonly description: string;
  readonly descriptionFor?: Readonly<Partial<Record<Subcommand, string>>>;
}
