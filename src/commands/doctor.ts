import { systemClock } from "../clock/system-clock.ts";
import type { DnsResolver } from "../http/resolve.ts";
import { UserReader } from "../kubernetes/install/user-reader.ts";
import { hasStatus } from "../kubernetes/kubernetes-error.ts";
import { probeList } from "../kubernetes/list-each.ts";
import { resources } from "../kubernetes/resources.ts";
import { version } from "../telemetry/version.ts";
import { describeClusterError } from "./cluster-problem.ts";
import { type CommandContext, defineCommand } from "./command.ts";
import { formatDoctorReport } from "./doctor/format-report.ts";
import { type DoctorReport, examineCluster } from "./doctor/examine.ts";
import { RemedyBuilder } from "./doctor/remedies.ts";
import { getGitRepoFullName } from "./doctor/survey.ts";
import type { Command } from "./invocation.ts";
import { toPrintableJson } from "./terminal/table.ts";
import { toJsonTime, getOutputWidth } from "./terminal/view.ts";

/**
 * `doctor`: shows what Signalman will do in this fleet, and what keeps a message from arriving. It only reads. Exit codes:
 * - 0: nothing was found that stops a message
 * - 1: a message cannot be delivered, an upgrade needs a step, or the cluster cannot be used
 * - 2: wrong usage
 * - 3: nothing was found, but some checks were skipped
 */
export const doctorCommand = createDoctorCommand();

/** `resolve` replaces the system's DNS resolver. */
export function createDoctorCommand(resolve?: DnsResolver): Command {
  return defineCommand("doctor", (call) => diagnose(call, resolve), describeClusterError);
}

async function diagnose(call: CommandContext, resolve: DnsResolver | undefined): Promise<number> {
  const { settings, connections, signal, env, stdout, printNote } = call;
  const client = await connections.kubernetes();
  const hasFleet = await probeList(client, resources.gitRepos, signal).then(
    () => true,
    (error: unknown) => {
      if (hasStatus(error, 404)) return false;
      // Later checks report the missing permission.
      if (hasStatus(error, 403)) return true;
      throw error;
    },
  );
  if (!hasFleet) {
    printNote(
      `Fleet is not installed in this cluster. Set --context to the cluster that runs the Fleet controllers ("local" in Rancher). [KindMissing]`,
    );
    return 1;
  }
  const remedies = new RemedyBuilder(settings, env);
  const namespace = settings.allNamespaces ? "" : settings.shownNamespace;
  const report = await examineCluster({
    reader: new UserReader(client, signal),
    remedies,
    resolve,
    namespace,
    installNamespace: settings.installNamespace,
    now: () => systemClock.now(),
    onProgress: (count) => printNote(`read ${count.toLocaleString("en")} objects…`),
  });
  const output = settings.historyOutput;
  stdout.write(
    output === "json"
      ? toPrintableJson(toJson(report))
      : formatDoctorReport(report, {
          width: getOutputWidth(output, stdout),
          remedies,
          installNamespace: settings.installNamespace,
        }),
  );
  if (namespace !== "" && report.workspaces.length === 0 && report.troubles !== null)
    printNote(
      `the namespace ${namespace} has no clusters or GitRepos. Set -n to a Fleet workspace, or omit it to see all workspaces.`,
    );
  return getExitCode(report);
}

function getExitCode({ findings }: DoctorReport): number {
  if (findings.some((it) => it.severity === "error")) return 1;
  return findings.some((it) => it.severity === "notChecked") ? 3 : 0;
}

/**
 * The fields are a public interface (docs/reference/doctor.md). A GitRepo's URL may contain credentials, so only its host is
 * shown.
 */
function toJson({ findings, gitHosts, silentClusters, helmValues, ...others }: DoctorReport): object {
  return {
    version,
    findings: findings.map(({ severity, code, message, commands }) => ({ severity, code, message, commands })),
    ...others,
    silentClusters: silentClusters.map(({ lastSeenMs, ...it }) => ({ ...it, lastSeenTime: toJsonTime(lastSeenMs) })),
    gitHosts: gitHosts.map(({ host, product, gitRepos }) => ({ host, product, gitRepos: gitRepos.map(getGitRepoFullName) })),
    helmValues: helmValues && Object.fromEntries(helmValues.flatMap((it) => Object.entries(it.values))),
  };
}
