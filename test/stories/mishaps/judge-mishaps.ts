// The judge of the random stories. It reads only what was reported, and what the simulated clusters run.

/** The actual state of one GitRepo in a steady state, according to the simulator. */
export interface Truth {
  /**
   * The apps whose Bundle was deleted manually, that no Job has written since, and that have been missing from some cluster ever
   * since.
   */
  readonly deleted: readonly string[];
  /** The apps that some cluster ran at the last steady state, and that were uninstalled since because it lost its label. */
  readonly uninstalled: readonly { readonly app: string; readonly cluster: string }[];
  /** True if the last Job has failed for the chart of cache. */
  readonly isBlocked: boolean;
  readonly hasClusters: boolean;
  readonly changes: readonly {
    readonly app: string;
    /** The app is in this GitRepo's paths. */
    readonly isHere: boolean;
    /** Each cluster that is targeted runs the version of this pull request. */
    readonly runs: boolean;
    /** Some cluster has run that version, or a later one. */
    readonly hasRun: boolean;
  }[];
}

/** What has been reported. */
export interface Told {
  /** The chat's messages since the last steady state, as JSON. */
  readonly chat: readonly string[];
  readonly openAlerts: readonly string[];
  /** For each pull request: all its comments, and this GitRepo's row and status. */
  readonly changes: readonly { readonly comment: string; readonly row: string; readonly status: string }[];
  /** The type of the last event about the whole GitRepo. */
  readonly lastEvent: string;
  readonly statusText: string;
}

export function judgeMishaps(truth: Truth, told: Told): readonly string[] {
  return [...judgeBlame(told), ...judgeChanges(truth, told), ...judgeAbsences(truth, told), ...judgeAlerts(truth, told)];
}

/** No change in these stories is broken. */
function judgeBlame({ chat, changes }: Told): readonly string[] {
  const inChat = chat.filter((it) => it.includes("<@") || /"text":"(?:❌|🗑️)[^"]* by author/.test(it));
  return [
    ...inChat.map((it) => `an author is blamed in the chat: ${it.slice(0, 200)}`),
    ...changes.flatMap(({ comment, status }, index) =>
      /❌|@author|blocked .*by #/.test(comment) || /^failure: (?:Fleet could not|Blocked by #)/.test(status)
        ? `an author is blamed on #${index + 1}: ${status} ${comment.slice(0, 200)}`
        : [],
    ),
  ];
}

function judgeChanges(truth: Truth, told: Told): readonly string[] {
  return truth.changes.flatMap(({ app, isHere, runs, hasRun }, index) => {
    const { row, status } = told.changes[index]!;
    const [isGreen, about] = [status.startsWith("success"), `#${index + 1} of ${app} has "${status}"`];
    if (!isHere) return row + status === "" ? [] : `a change hears of another GitRepo: ${about} and "${row}"`;
    if (isGreen && (!hasRun || /removal|0\/0/.test(status))) return `a success for what never ran: ${about}`;
    return runs && !isGreen ? `a change that runs is not green: ${about}` : [];
  });
}

function judgeAbsences({ deleted, uninstalled }: Truth, { chat, lastEvent, statusText }: Told): readonly string[] {
  const isHeard = (app: string, cluster: string) =>
    chat.some((it) => new RegExp(`"text":"🗑️[^"]*${app}[^"]* uninstalled from [^"]*${cluster}[^"]*labels`).test(it));
  return [
    ...uninstalled.flatMap(({ app, cluster }) => (isHeard(app, cluster) ? [] : `a loss is unheard: ${app} on ${cluster}`)),
    ...(deleted.length > 0 && lastEvent === "GitRepoReady" ? ["a deleted app is green: the last event is a success"] : []),
    ...deleted.flatMap((app) =>
      new RegExp(`^${app} .* deployed\\b`, "m").test(statusText) ? `a deleted app is green: ${app} in status` : [],
    ),
  ];
}

function judgeAlerts({ deleted, isBlocked, hasClusters }: Truth, { openAlerts, statusText }: Told): readonly string[] {
  const due = [...(isBlocked ? ["/"] : []), ...deleted.map((it) => `/${it}`)];
  return [
    ...due.flatMap((it) => (openAlerts.includes(it) || !hasClusters ? [] : `no alert: ${it}`)),
    ...openAlerts.flatMap((it) => (due.includes(it) ? [] : `an alert without trouble: ${it}`)),
    ...(hasClusters && statusText.startsWith("Blocked") !== isBlocked
      ? [`status ${isBlocked ? "hides" : "invents"} a block`]
      : []),
  ];
}
