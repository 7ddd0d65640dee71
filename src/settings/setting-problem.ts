/** The reasons why a command may fail to start. They are stable, and docs/reference/troubleshooting.md explains each. */
export const settingProblemCodes = [
  "InvalidSetting",
  "MissingSetting",
  "SettingConflict",
  "UnknownFlag",
  "UnsafeRuntime",
  "WrongArguments",
] as const;

/** Why a command does not start: what was found, what is allowed and the remedy. */
export interface SettingProblem {
  readonly code: (typeof settingProblemCodes)[number];
  readonly message: string;
}
