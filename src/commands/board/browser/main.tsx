import { render } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { shortenSha } from "../../../core/message/sentences/names.ts";
import { formatStoppedWriter } from "../../stopped-writer-warning.ts";
import { type BoardAddress, toHref, toQueryString, parseBoardAddress } from "../address.ts";
import type { ViewResponse, PageView } from "../views.ts";
import { AppPage } from "./app.tsx";
import { FrontPage } from "./board.tsx";
import { StateBadge } from "./state-badge.tsx";
import { useAddress } from "./navigation.ts";
import { RolloutPage } from "./rollout.tsx";
import { Time, formatLocalTime } from "./texts.tsx";
import { type PollState, usePolling } from "./use-polling.ts";

function Page() {
  const address = useAddress();
  const polled = usePolling<ViewResponse>(`view.json${toQueryString(address)}`);
  const { data, url } = polled;
  const { problem, currentAtMs, stoppedWriters, writerWarning, areAllWritersStopped, isCurrent } = checkFreshness(polled);
  const main = useRef<HTMLElement>(null);
  // The previous view stays until the next one is loaded, so the title and the focus follow the response and not the address.
  const loadedQuery = new URLSearchParams(url.split("?")[1]);
  const app = loadedQuery.get("app") ?? "";
  const commit = loadedQuery.get("commit") ?? "";
  const viewKey = [
    app,
    loadedQuery.get("bundle"),
    commit,
    loadedQuery.get("target"),
    loadedQuery.get("started"),
    loadedQuery.get("page"),
  ].join(" ");
  const writersClass = areAllWritersStopped ? "unseen" : "";
  const isFirst = useRef(true);
  useEffect(() => {
    if (data === null) return;
    document.title = [shortenSha(commit), loadedQuery.get("bundle") ?? app, "Signalman"].filter((it) => it !== "").join(" · ");
    if (!isFirst.current && !(document.activeElement instanceof HTMLInputElement)) {
      main.current?.focus({ preventScroll: true });
      scrollTo(0, 0);
    }
    isFirst.current = false;
  }, [viewKey, data === null]);
  return (
    <>
      <header class="top">
        <a class="brand" href={toHref({})}>
          <img src="icon.svg" alt="" width="28" height="28" />
          Signalman
        </a>
        <span class="scope">{data?.scope}</span>
        <span id="currency" role="status">
          {isCurrent && data === null ? "Loading" : <StateBadge state={isCurrent ? "live" : "stale"} />}
        </span>
      </header>
      {problem !== "" && (
        <div class="problem" role="alert">
          {data?.view && currentAtMs > 0 && (
            <strong>
              This data is from <Time ms={currentAtMs} /> and may be out of date.{" "}
            </strong>
          )}
          {problem}
        </div>
      )}
      {stoppedWriters.length > 0 && (
        <div class="problem" role="alert">
          {stoppedWriters.map((it) => (
            <p key={it.lease}>{formatStoppedWriter(it, Date.now(), formatLocalTime)}</p>
          ))}
        </div>
      )}
      <main ref={main} tabIndex={-1} class={problem === "" ? writersClass : "stale"}>
        {writerWarning !== "" && <p class="soft">Note: {writerWarning}</p>}
        {data?.view && (
          <CurrentView view={data.view} address={address} loadedAddress={parseBoardAddress(loadedQuery)} isCurrent={isCurrent} />
        )}
      </main>
    </>
  );
}

/**
 * The response is out of date if the request has a problem, or if a process that writes the histories has stopped renewing its
 * Lease.
 */
function checkFreshness({ data, receivedMs, failure }: PollState<ViewResponse>) {
  const problem = failure || (data?.problem ?? "");
  const currentAtMs = data?.lastHeardMs ?? receivedMs;
  const { silent: stoppedWriters = [], doubt: writerWarning = "" } = (problem === "" && data?.writers) || {};
  const areAllWritersStopped = stoppedWriters.some((it) => it.gitRepos === "");
  const isCurrent = problem === "" && stoppedWriters.length === 0;
  return { problem, currentAtMs, stoppedWriters, writerWarning, areAllWritersStopped, isCurrent };
}

function CurrentView({
  view,
  address,
  ...rest
}: {
  view: PageView;
  address: BoardAddress;
  loadedAddress: BoardAddress;
  isCurrent: boolean;
}) {
  if (view.kind === "board") return <FrontPage view={view} address={address} {...rest} />;
  if (view.kind === "app") return <AppPage view={view} address={address} />;
  if (view.kind === "rollout") return <RolloutPage view={view} />;
  return (
    <div class="card nothing">
      <h1>{view.title}</h1>
      <p>{view.text}</p>
      {(view.choices ?? [view.link]).map(
        (it) =>
          it && (
            <a key={it.text} href={toHref(it.address)}>
              {it.text}
            </a>
          ),
      )}
    </div>
  );
}

render(<Page />, document.querySelector("#page") ?? document.body);
