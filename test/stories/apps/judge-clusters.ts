/** One act, and what the receivers got until the fleet reached a steady state again. */
export interface Round {
  readonly act: "dies" | "returns" | "reboots" | "drains";
  readonly clusters: readonly string[];
  /** The first lines of the chat's messages. */
  readonly chat: readonly string[];
  readonly calls: number;
  /** The pager's open alerts at the end of the round. */
  readonly open: number;
}

/** Compares what happened to the clusters with what was reported. `stages` is by cluster. */
export function judgeClusters(stages: Readonly<Record<string, string>>, rounds: readonly Round[]): readonly string[] {
  /** For each production outage, its clusters that are still offline. */
  let outages: (readonly string[])[] = [];
  return rounds.flatMap((round, index) => {
    const { act, clusters, calls, open } = round;
    const ofProduction = clusters.filter((it) => stages[it] === "prod");
    const dueCalls = Number(act === "dies" && ofProduction.length > 0);
    if (dueCalls > 0) outages.push(ofProduction);
    if (act === "returns")
      outages = outages.map((it) => it.filter((one) => !clusters.includes(one))).filter((it) => it.length > 0);
    const findings = [
      calls < dueCalls && "a missing call",
      calls > dueCalls && "a needless call",
      open < outages.length && "a dead cluster has no open alert",
      open > outages.length && "an alert is left open",
      ...ofChat(round),
    ];
    return findings.flatMap((it) => (it === false ? [] : `${it}, in round ${index + 1}: ${round.chat.join(" | ")}`));
  });
}

function ofChat({ act, clusters, chat }: Round): readonly (string | false)[] {
  const words = { dies: /(?:is|are) offline$/, returns: /(?:is|are) back online$/, reboots: undefined, drains: undefined }[act];
  const named = chat.flatMap((it) => it.match(/\bc\d\b/g) ?? []);
  const moreCount = chat.reduce((sum, it) => sum + Number(/(\d+) more/.exec(it)?.[1] ?? 0), 0);
  return [
    chat.some((it) => words?.test(it) !== true) && "a needless message",
    named.some((it) => !clusters.includes(it)) && "a message names the wrong cluster",
    words !== undefined && new Set(named).size + moreCount < clusters.length && "the chat has not heard of a cluster",
    act === "dies" && chat.length > 1 && "one outage has several messages",
  ];
}
