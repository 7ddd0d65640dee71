import type { KubernetesError } from "./kubernetes-error.ts";
import type { ReflectorStats } from "./reflector-stats.ts";

const objectErrorsMax = 100;

export interface ReflectorProblem {
  /** Stable: that of a KubernetesError, or "ObjectTooLarge", "ProjectionFailed", "ChangeRefused". */
  readonly code: string;
  readonly path: string;
  readonly message: string;
}

export interface ReflectorProblemHandlers {
  /** Called if the reflector cannot stay up to date (once until `onRecovered`), or cannot process an object. */
  readonly onProblem: (problem: ReflectorProblem) => void;
  readonly onRecovered: () => void;
}

interface ReporterOptions extends ReflectorProblemHandlers {
  readonly path: string;
  readonly stats: ReflectorStats;
  /** Nothing is reported after this is aborted. */
  readonly signal: AbortSignal;
}

/** Reports a reflector's problems without repeating them. */
export class ReflectorProblemReporter {
  readonly #options: ReporterOptions;
  /** The last reported problem that keeps the reflector from being up to date; "" if there is none. */
  #lastProblem = "";
  readonly #objectErrors = new Set<string>();

  constructor(options: ReporterOptions) {
    this.#options = options;
  }

  get isFailing(): boolean {
    return this.#lastProblem !== "";
  }

  reportFailedRequest({ code, status, message: cause }: KubernetesError): void {
    const message = cause + getRemedy(status);
    const text = `${code} ${message}`;
    if (text === this.#lastProblem) return;
    this.#lastProblem = text;
    this.#callSafely(() => this.#options.onProblem({ code, path: this.#options.path, message }));
  }

  reportRecovery(): void {
    this.#lastProblem = "";
    this.#callSafely(() => this.#options.onRecovered());
  }

  /** Reports each error once, because it would repeat with every version of the object. */
  reportObjectError(code: ReflectorProblem["code"], message: string): void {
    const text = `${code} ${message}`;
    if (this.#objectErrors.has(text)) return;
    if (this.#objectErrors.size >= objectErrorsMax) this.#objectErrors.clear();
    this.#objectErrors.add(text);
    this.#callSafely(() => this.#options.onProblem({ code, path: this.#options.path, message }));
  }

  /** Calls `onProblem` or `onRecovered`. An error in the callback must not stop the reflector. */
  #callSafely(callback: () => void): void {
    if (this.#options.signal.aborted) return;
    try {
      callback();
    } catch {
      this.#options.stats.callbackErrors += 1;
    }
  }
}

function getRemedy(status: number): string {
  if (status === 401) return " Check the token or certificate of the kubeconfig or ServiceAccount.";
  if (status === 403) return " Grant get, list and watch to Signalman's ServiceAccount.";
  if (status === 404) return " Install its CustomResourceDefinition (from Signalman's chart, or Fleet itself).";
  return "";
}
