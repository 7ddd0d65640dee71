import { linkTo } from "../address.ts";
import type { Lead as Leading, LeadApp, LeadGroup } from "../views.ts";
import { Mark, toneOf, wordOf } from "./marks.tsx";
import { counted, Since } from "./texts.tsx";
import { valuesRemark } from "../../../core/fleet/values-remark.ts";
import { listNames } from "../../../core/message/sentences/names.ts";

/** The first thing on a page that a status or an alert links to: which apps, and why. */
export function Lead({ lead: { groups, moreCount } }: { lead: Leading }) {
  if (groups.length === 0) return null;
  return (
    <div class="list" id="lead">
      {groups.map((it) => (
        <Group key={it.cause} group={it} />
      ))}
      {moreCount > 0 && <p class="soft">and {counted(moreCount, "more app")} with other causes</p>}
    </div>
  );
}

function Group({ group: { apps, count, cause, error } }: { group: LeadGroup }) {
  return (
    <div class={`card list ${toneOf(apps[0]?.state ?? "unknown")}`}>
      {apps.map((it) => (
        <Line key={`${linkTo(it.address)} ${it.stages.join()}`} app={it} />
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

function Line({ app }: { app: LeadApp }) {
  const { name, address, state, stages, sinceMs, before, version, keepsVersion, detail, isUnchanged } = app;
  const outcome = state === "failed" && keepsVersion && version ? "A change failed" : wordOf(state);
  return (
    <div>
      <p class="row">
        <a href={linkTo(address)}>
          <strong>{name}</strong>
        </a>
        {version && (
          <span>
            {version.of && `${version.of} `}
            {before && `${before.version} → `}
            {version.version}
            {valuesRemark(version)}
          </span>
        )}
        <Mark state={state} text={stages.length === 0 ? outcome : `${outcome} in ${listNames(stages, stages.length)}`} />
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
