import { type LabelSelector, matchesLabels } from "../../core/fleet/label-selector.ts";
import { type RawObject, toName, toObject, toStringMap } from "../../core/fleet/raw-value.ts";
import { formatNameList } from "../../core/message/sentences/names.ts";
import { type Install, installSelector } from "../../kubernetes/install/read-install.ts";
import { type UserReader, forbidden, orEmpty } from "../../kubernetes/install/user-reader.ts";
import { resources } from "../../kubernetes/resources.ts";
import { type DoctorFinding, createNotCheckedFinding } from "./finding.ts";
import type { RemedyBuilder, DoctorRemedy } from "./remedies.ts";

interface CheckContext {
  readonly reader: UserReader;
  readonly remedies: RemedyBuilder;
  readonly install: Install;
}

const monitoringKinds = [
  {
    kind: "PrometheusRule",
    resource: resources.prometheusRules,
    otherReader: resources.thanosRulers,
    selector: "ruleSelector",
    namespaceSelector: "ruleNamespaceSelector",
    value: "alerts.labels",
    loss: "loads Signalman's rules, so its alerts cannot fire",
  },
  {
    kind: "PodMonitor",
    resource: resources.podMonitors,
    otherReader: resources.prometheusAgents,
    selector: "podMonitorSelector",
    namespaceSelector: "podMonitorNamespaceSelector",
    value: "podMonitor.labels",
    loss: "scrapes Signalman",
  },
] as const;

type MonitoringKind = (typeof monitoringKinds)[number];

/**
 * Finds Signalman's rules and its PodMonitor if no Prometheus selects them, which the operator does not report. Without any
 * Prometheus there is no finding, because other collectors read these kinds too.
 */
export async function checkMonitoring(context: CheckContext): Promise<readonly DoctorFinding[]> {
  const { reader, install } = context;
  const { namespace } = install;
  const lists = await Promise.all(
    monitoringKinds.map((it) => reader.list(it.resource, { namespace, labelSelector: installSelector })),
  );
  // The install may have no such objects, so this is reported only if pages depend on them.
  if (lists.includes(forbidden)) return install.settings.appMetrics ? [reportUnchecked()] : [];
  if (lists.every((it) => it.length === 0)) return [];
  const [prometheuses, ownNamespace] = await Promise.all([
    reader.list(resources.prometheuses),
    reader.get(resources.namespaces, { name: namespace }),
  ]);
  if (prometheuses === forbidden || ownNamespace === forbidden) return [reportUnchecked()];
  if (prometheuses.length === 0) return [];
  const others = await Promise.all(monitoringKinds.map((it) => reader.list(it.otherReader)));
  return monitoringKinds.flatMap((kind, index) => {
    const watching = [...prometheuses, ...orEmpty(others[index] ?? [])].filter((it) =>
      watchesNamespace(it, kind, toObject(ownNamespace)),
    );
    const unselected = listUnselected(orEmpty(lists[index] ?? []), { kind, watching });
    if (unselected.length === 0) return [];
    const { message, commands } = buildRemedy({ kind, watching, unselected }, context);
    // With these metrics, Alertmanager pages for the apps.
    const severity = install.settings.appMetrics ? "error" : "warning";
    return { severity, code: "NotMonitored", message: `No Prometheus ${kind.loss}. ${message}`, commands };
  });
}

function reportUnchecked(): DoctorFinding {
  const permission = "read Prometheuses, PrometheusRules, PodMonitors and Signalman's namespace";
  return createNotCheckedFinding("Whether Prometheus selects Signalman", permission);
}

function getSelector({ spec }: RawObject, field: string): LabelSelector | null {
  return (toObject(spec)[field] as LabelSelector | undefined) ?? null;
}

function getMetadata({ metadata }: RawObject) {
  const { namespace, name, labels } = toObject(metadata);
  return { namespace: toName(namespace), name: toName(name), labels: toStringMap(labels) };
}

/** Without a namespace selector, a Prometheus watches only its own namespace. */
function watchesNamespace(prometheus: RawObject, kind: MonitoringKind, namespace: RawObject): boolean {
  const selector = getSelector(prometheus, kind.namespaceSelector);
  const { name, labels } = getMetadata(namespace);
  return selector === null ? getMetadata(prometheus).namespace === name : matchesLabels(selector, labels);
}

interface Selection {
  readonly kind: MonitoringKind;
  /** The Prometheuses that watch Signalman's namespace for this kind. */
  readonly watching: readonly RawObject[];
}

/** Without a selector, a Prometheus selects nothing. */
function listUnselected(objects: readonly RawObject[], { kind, watching }: Selection): readonly RawObject[] {
  const selectors = watching.flatMap((it) => getSelector(it, kind.selector) ?? []);
  return objects.filter((object) => !selectors.some((it) => matchesLabels(it, getMetadata(object).labels)));
}

function buildRemedy(
  { kind, watching, unselected }: Selection & { readonly unselected: readonly RawObject[] },
  { install, remedies }: CheckContext,
): DoctorRemedy {
  if (watching.length === 0)
    return { message: `Change its ${kind.namespaceSelector} to include the namespace ${install.namespace}.`, commands: [] };
  const own = unselected.map(getMetadata);
  const candidates = watching.flatMap((prometheus) => {
    const labels = findMissingLabels(getSelector(prometheus, kind.selector), own[0]?.labels ?? {});
    const { namespace, name } = getMetadata(prometheus);
    return labels === null ? [] : { name: `${namespace}/${name}`, labels };
  });
  const [first, ...others] = candidates;
  if (first === undefined)
    return {
      message: `Change its ${kind.selector}, or the labels of Signalman's ${kind.kind}, so that they match.`,
      commands: [],
    };
  const otherNames = formatNameList(
    others.map((it) => it.name),
    0,
  );
  const alternative = others.length === 0 ? "" : ` To use ${otherNames} instead, copy the labels from its ${kind.selector}.`;
  const message = `Add the labels that ${first.name} selects.${alternative}`;
  if (install.release !== "") {
    const values = first.labels.map(([name, value]) => [`${kind.value}.${name.replaceAll(".", String.raw`\.`)}`, value] as const);
    return remedies.upgrade(install, { message, values: Object.fromEntries(values) });
  }
  const objects = own.map((it) => `${kind.kind.toLowerCase()}/${it.name}`);
  const assignments = first.labels.map(([name, value]) => `${name}=${value}`);
  const options = { "--namespace": install.namespace, "--overwrite": true } as const;
  return { message, commands: [remedies.kubectl("label", ...objects, ...assignments, options)] };
}

/** The labels with which the selector matches; null if its `matchLabels` are not enough, or are not valid labels. */
function findMissingLabels(
  selector: LabelSelector | null,
  own: Readonly<Record<string, string>>,
): readonly (readonly [string, string])[] | null {
  if (selector === null) return null;
  const missing = Object.entries(selector.matchLabels ?? {}).filter(([name, value]) => own[name] !== value);
  // The API server does not validate a selector, and Helm would read text after a comma as another value.
  const isValid = missing.every(([name, value]) => /^\w[-./\w]*$/.test(name) && /^[-.\w]*$/.test(value));
  return isValid && matchesLabels(selector, { ...own, ...Object.fromEntries(missing) }) ? missing : null;
}
