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

/** What one check of judge.ts finds: each violated rule, with a description of the violation. */
export type Complaints = Iterable<readonly [Rule, string]>;
