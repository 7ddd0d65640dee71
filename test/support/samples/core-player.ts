import { newCoreState } from "../../../src/core/state/core-state.ts";
import type { NotificationReport, NotificationWarning } from "../../../src/core/state/core-effect.ts";
import type { DeliveryDocument } from "../../../src/core/delivery/stream/delivery-document.ts";
import type { DeliveryNote, Send } from "../../../src/core/delivery/stream/effect.ts";
import type { SendOutcome } from "../../../src/core/delivery/stream/outcome.ts";
import type { GitQueryResult } from "../../../src/core/git/query-result.ts";
import type { GitQuery } from "../../../src/core/git/query.ts";
import { allowAnyRepository } from "../../../src/core/notification/resolving/repository-policy.ts";
import { type CoreInput, getNextStepMs, step } from "../../../src/core/step.ts";
import { noOthers } from "./rollout-inputs.ts";
import type { SecretNeed } from "../../../src/core/state/secret-needs.ts";
import type { SecretCheck } from "../../../src/core/state/secret-checks.ts";

/** Drives the core. Saves succeed by default, and history queries get no response, except those for `head`. */
const watching: CoreInput = { kind: "watched", span: { fromMs: 0, untilMs: Infinity } };

export class CorePlayer {
  /** Takes effect at the next `restart`. */
  policy = allowAnyRepository;
  /** Set it to check Secrets in advance, from the next `restart` on. It returns the result of each check. */
  checkSecrets: ((need: SecretNeed) => SecretCheck) | null = null;
  isOwnHost = (host: string) => host !== "dev.azure.com";
  state = this.#newState();
  /** The URLs of sent webhooks, with their GitRepos. */
  readonly sent: { readonly url: string; readonly gitRepo: string }[] = [];
  readonly notes: DeliveryNote[] = [];
  /** The stored Deliveries, by name. */
  readonly documents = new Map<string, DeliveryDocument>();
  /** The error with which saves fail; "" if they succeed. */
  refusal = "";
  /** The latest status report of a Notification. */
  report: NotificationReport | null = null;
  readonly reports: NotificationReport[] = [];
  readonly warnings: NotificationWarning[] = [];
  /** The head of every branch; "" if the host does not report it. */
  head = "";
  /** Responds to the other queries to the git host. */
  answer: (inquiry: GitQuery) => GitQueryResult = () => ({ kind: "noRepository", reason: "" });
  outcome: SendOutcome | ((send: Send) => SendOutcome) = { kind: "delivered" };
  now = Date.UTC(2026, 10, 23, 12);

  /** Starts the core with these inputs. */
  constructor(...inputs: readonly CoreInput[]) {
    this.restart(...inputs);
  }

  /** Starts a new process from the stored state. */
  restart(...inputs: readonly CoreInput[]): void {
    this.state = this.#newState();
    this.rest({ kind: "loaded", documents: [...this.documents.values()] }, ...inputs, { kind: "synced" }, watching);
  }

  /** Runs one step. The results of its effects are inputs of the next step. */
  turn(...inputs: CoreInput[]): CoreInput[] {
    return step(this.state, inputs, this.now).flatMap((effect): CoreInput[] => {
      if (effect.kind === "note") this.notes.push(effect.note);
      if (effect.kind === "report") this.report = effect.report;
      if (effect.kind === "report") this.reports.push(effect.report);
      if (effect.kind === "warn") this.warnings.push(effect.warning);
      if (effect.kind === "save" && this.refusal !== "") {
        const { namespace, name } = effect.document;
        return [{ kind: "saveFailed", namespace, name, reason: this.refusal }];
      }
      if (effect.kind === "save") {
        const { namespace, name } = effect.document;
        this.documents.set(name, effect.document);
        return [{ kind: "saved", namespace, name }];
      }
      if (effect.kind === "remove") {
        this.documents.delete(effect.name);
        return [{ kind: "saved", namespace: effect.namespace, name: effect.name }];
      }
      if (effect.kind === "ask") {
        const isKnown = effect.inquiry.kind === "branchHead" && this.head !== "";
        const answer = isKnown ? ({ kind: "head", sha: this.head } as const) : this.answer(effect.inquiry);
        return [{ kind: "answered", query: effect.inquiry, requestedMs: this.now, answer }];
      }
      if (effect.kind === "checkSecrets") return [this.#checked(effect.needs)];
      if (effect.kind !== "send") return noOthers(effect);
      const { rule, stream, message } = effect.send;
      if (rule.config.type === "webhook") this.sent.push({ url: rule.config.url, gitRepo: message.gitRepo.name });
      return [{ kind: "sent", stream, outcome: typeof this.outcome === "function" ? this.outcome(effect.send) : this.outcome }];
    });
  }

  /** Runs steps until nothing is due for some seconds. */
  rest(...inputs: CoreInput[]): void {
    this.pass(5_000, ...inputs);
  }

  pass(ms: number, ...inputs: CoreInput[]): void {
    let next = inputs;
    for (const endMs = this.now + ms; this.now < endMs;) {
      next = this.turn(...next);
      if (next.length === 0) this.now = Math.max(this.now + 1, Math.min(endMs, getNextStepMs(this.state)));
    }
  }

  #checked(needs: readonly SecretNeed[]): CoreInput {
    return {
      kind: "secretsChecked",
      answers: new Map(needs.map((it) => [it.key, this.checkSecrets?.(it) ?? { kind: "usable" }])),
    };
  }

  #newState() {
    return newCoreState({
      shard: "",
      repositoryPolicy: this.policy,
      isOwnHost: this.isOwnHost,
      runsPreflight: this.checkSecrets !== null,
    });
  }
}
