import { render } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { shortSha } from "../../../core/message/sentences/names.ts";
import { silenceText } from "../../silence-text.ts";
import { type Address, linkTo, queryOf, readAddress } from "../address.ts";
import type { Answer, View } from "../views.ts";
import { App } from "./app.tsx";
import { Board } from "./board.tsx";
import { Mark } from "./marks.tsx";
import { useAddress } from "./navigation.ts";
import { Rollout } from "./rollout.tsx";
import { Time, timeText } from "./texts.tsx";
import { type Asked, useAnswer } from "./use-answer.ts";

function Page() {
  const address = useAddress();
  const asked = useAnswer<Answer>(`view.json${queryOf(address)}`);
  const { answer, question } = asked;
  const { problem, currentAtMs, silent, doubt, isUnseen, isCurrent } = freshnessOf(asked);
  const main = useRef<HTMLElement>(null);
  // The former view stays until the next has come, so titles and the focus follow the answer and not the address.
  const shown = new URLSearchParams(question.split("?")[1]);
  const [app, commit] = [shown.get("app") ?? "", shown.get("commit") ?? ""];
  const place = [app, shown.get("bundle"), commit, shown.get("target"), shown.get("started"), shown.get("page")].join(" ");
  const isFirst = useRef(true);
  useEffect(() => {
    if (answer === null) return;
    document.title = [shortSha(commit), shown.get("bundle") ?? app, "Signalman"].filter((it) => it !== "").join(" · ");
    if (!isFirst.current && !(document.activeElement instanceof HTMLInputElement)) {
      main.current?.focus({ preventScroll: true });
      scrollTo(0, 0);
    }
    isFirst.current = false;
  }, [place, answer === null]);
  return (
    <>
      <header class="top">
        <a class="brand" href={linkTo({})}>
          <img src="icon.svg" alt="" width="28" height="28" />
          Signalman
        </a>
        <span class="scope">{answer?.scope}</span>
        <span id="currency" role="status">
          {!isCurrent ? <Mark state="stale" /> : answer === null ? "Loading" : <Mark state="live" />}
        </span>
      </header>
      {problem !== "" && (
        <div class="problem" role="alert">
          {answer?.view && currentAtMs > 0 && (
            <strong>
              This data is from <Time ms={currentAtMs} /> and may be out of date.{" "}
            </strong>
          )}
          {problem}
        </div>
      )}
      {silent.length > 0 && (
        <div class="problem" role="alert">
          {silent.map((it) => (
            <p key={it.lease}>{silenceText(it, Date.now(), timeText)}</p>
          ))}
        </div>
      )}
      <main ref={main} tabIndex={-1} class={problem === "" ? (isUnseen ? "unseen" : "") : "stale"}>
        {doubt !== "" && <p class="soft">Note: {doubt}</p>}
        {answer?.view && <Shown view={answer.view} address={address} answered={readAddress(shown)} isCurrent={isCurrent} />}
      </main>
    </>
  );
}

/** Whether the answer is up to date. It is not if the request has a problem, or if a writer of the histories is silent. */
function freshnessOf({ answer, answeredMs, failure }: Asked<Answer>) {
  const problem = failure || (answer?.problem ?? "");
  const currentAtMs = answer?.lastHeardMs ?? answeredMs;
  const { silent = [], doubt = "" } = (problem === "" && answer?.writers) || {};
  const isUnseen = silent.some((it) => it.gitRepos === "");
  const isCurrent = problem === "" && silent.length === 0;
  return { problem, currentAtMs, silent, doubt, isUnseen, isCurrent };
}

function Shown({ view, address, ...rest }: { view: View; address: Address; answered: Address; isCurrent: boolean }) {
  if (view.kind === "board") return <Board view={view} address={address} {...rest} />;
  if (view.kind === "app") return <App view={view} address={address} />;
  if (view.kind === "rollout") return <Rollout view={view} />;
  return (
    <div class="card nothing">
      <h1>{view.title}</h1>
      <p>{view.text}</p>
      {(view.choices ?? [view.link]).map(
        (it) =>
          it && (
            <a key={it.text} href={linkTo(it.address)}>
              {it.text}
            </a>
          ),
      )}
    </div>
  );
}

render(<Page />, document.querySelector("#page") ?? document.body);
