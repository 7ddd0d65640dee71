export type Rule =
  | "false green"
  | "false red"
  | "silence"
  | "twice"
  | "bystander"
  | "blame"
  | "revert"
  | "rollback"
  | "wrong word"
  | "needless doubt";

/** What one check of judge.ts finds: each broken rule, with a text that says how it is broken. */
export type Complaints = Iterable<readonly [Rule, string]>;
