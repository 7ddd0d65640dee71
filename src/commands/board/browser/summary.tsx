import { toHref } from "../address.ts";
import type { PageSummary, PageSummaryApp, PageSummaryGroup } from "../views.ts";
import { StateBadge, getStateTone, getStateLabel } from "./state-badge.tsx";
import { countNoun, Since } from "./texts.tsx";
import { formatValuesNote } from "../../../core/fleet/values-note.ts";
import { formatNameList } from "../../../core/message/sentences/names.ts";

/** The top of a page that a status or an alert links to: the affected apps, and the causes. */
export function SummaryCards({ summary: { groups, moreCount } }: { summary: PageSummary }) {
  if (groups.length === 0) return null;
  return (
    <div class="list" id="lead">
      {groups.map((it) => (
        <GroupCard key={it.cause} group={it} />
      ))}
      {moreCount > 0 && <p class="soft">and {countNoun(moreCount, "more app")} with other causes</p>}
    </div>
  );
}

function GroupCard({ group: { apps, count, cause, error } }: { group: PageSummaryGroup }) {
  return (
    <div class={`card list ${getStateTone(apps[0]?.state ?? "unknown")}`}>
      {apps.map((it) => (
        <SummaryLine key={`${toHref(it.address)} ${it.stages.join()}`} app={it} />
      ))}
      {count > apps.length && <p class="soft">and {count - apps.length} more</p>}
      {cause !== "" && <p class="cause">{cause}</p>}
      {error !== "" && (
        <details>
          <summary class="soft">Full error</summary>
          <pre>{error}</pre>
        </details>
      )}
    </div>
  );
}

function SummaryLine({ app }: { app: PageSummaryApp }) {
  const { name, address, state, stages, sinceMs, before, version, keepsVersion, detail, isUnchanged } = app;
  const outcome = state === "failed" && keepsVersion && version ? "A change failed" : getStateLabel(state);
  return (
    <div>
      <p class="row">
        <a href={toHref(address)}>
          <strong>{name}</strong>
        </a>
        {version && (
          <span>
            {version.of && `${version.of} `}
            {before && `${before.version} → `}
            {version.version}
            {formatValuesNote(version)}
          </span>
        )}
        <StateBadge
          state={state}
          text={stages.length === 0 ? outcome : `${outcome} in ${formatNameList(stages, stages.length)}`}
        />
        {sinceMs !== undefined && (
          <span class="soft">
            <Since ms={sinceMs} />
          </span>
        )}
        {isUnchanged && <span class="soft">Not changed by this rollout</span>}
      </p>
      {detail !== "" && <p class="soft">{detail}</p>}
    </div>
  );
}
