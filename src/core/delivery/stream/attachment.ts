import type { AppName, GitRepoRecord } from "../../fleet/record.ts";
import type { Rule } from "../../notification/rule.ts";
import type { DestinationConfig } from "../../destination/kinds.ts";
import type { HostAccount } from "../../destination/account.ts";
import { type Change, changeStream } from "./change.ts";

/** What a stream reports on, and where. The name and account of its marks outlive the rule, so the marks can still be closed. */
export interface StreamAttachment {
  /** The GitRepo's uid and repository. If only the uid changes (a recreated GitRepo), the stream continues in a new epoch. */
  readonly gitRepoUid: string;
  readonly repo: string;
  /** The GitRepo's last name as an app. The labels and GitRepos that decide the name may be gone before the last message. */
  readonly app?: AppName | undefined;
  /** If the stream reports on a group of GitRepos as one: their uids. Set once one of them has been evaluated. */
  readonly memberUids: readonly string[];
  /**
   * The group's newest commit, and the GitRepos that had it (at most `limits.storedMembersMax`). If all of these are gone, the
   * commit of the other GitRepos is not a rollback.
   */
  readonly shownBy: { readonly commit: string; readonly uids: readonly string[] };
  /** null until a Notification that has this destination is seen; afterwards the last rule that was in force. */
  readonly rule: Rule | null;
  readonly destinationType: DestinationConfig["type"] | "";
  /**
   * The name of the stream's marks (`getRuleMarkName`), or "" if it has none. After a rename, the old pending marks are closed.
   */
  readonly markName: string;
  /** The account that wrote the marks (`Rule.account`), kept for closing them. */
  readonly account: HostAccount | null;
  /** `Rule.owner`, or "". It decides which comment has the stream's row, also while the rule is not known. */
  readonly owner: string;
}

const change: Change<StreamAttachment> = changeStream;

export function attachGitRepo(stream: StreamAttachment, { uid, repo, app }: Pick<GitRepoRecord, "uid" | "repo" | "app">): void {
  change(stream, { gitRepoUid: uid, repo, app });
}

export function attachGroupMembers(
  stream: StreamAttachment,
  { memberUids, shownBy }: Pick<StreamAttachment, "memberUids" | "shownBy">,
): void {
  change(stream, { memberUids, shownBy });
}

/** Attaches the stream to the rule. A stream about rollouts also passes the name of its marks. */
export function attachRule(stream: StreamAttachment, rule: Rule, markName?: string): void {
  change(stream, { rule, destinationType: rule.config.type, owner: rule.owner ?? "" });
  if (markName !== undefined) change(stream, { markName, account: rule.account });
}

/** Sets the rule for the last messages of a stream that has lost its GitRepo or rule. Its marks keep their name and account. */
export function setOrphanRule(stream: StreamAttachment, rule: Rule | null): void {
  change(stream, { rule });
}

/** Sets the account that closes the stream's marks. The rule is cleared, because it refers to the previous account. */
export function replaceStreamAccount(stream: StreamAttachment, account: StreamAttachment["account"]): void {
  change(stream, { account, rule: null });
}
