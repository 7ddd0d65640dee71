import { isCelList, isCelMap } from "@bufbuild/cel";
import { RE2JS } from "@bufbuild/re2";
import { estimatePatternSize } from "./pattern-size.ts";

/** Steps of one evaluation of `when`, each 1 µs at most. The longest condition over 100 pull requests takes some 45,000. */
const conditionStepsMax = 50_000;

/** Measured costs of the slower operations. One step takes at most about 1 µs. */
const patternSteps = 25;
const patternStateSteps = 50;
const charactersPerStep = 64;

/**
 * Counts the steps of one evaluation and aborts it if there are too many. The cost of a condition depends on the event as well as
 * on the expression, and an evaluation blocks the whole process.
 */
export class ConditionMeter {
  #remaining = 0;
  /** Compiled patterns, kept for one evaluation only: RE2 may store a state (1 KB) for nearly every character that it reads. */
  readonly #patterns = new Map<string, RE2JS>();

  /** Begins an evaluation. */
  restart(): void {
    this.#remaining = conditionStepsMax;
    this.#patterns.clear();
  }

  /** @throws Error if the evaluation has used too many steps. */
  charge(steps: number): void {
    this.#remaining -= steps;
    if (this.#remaining >= 0) return;
    const allowed = conditionStepsMax.toLocaleString("en");
    throw new Error(
      `the expression takes more than the ${allowed} steps allowed. Do less for each list entry, and use fewer patterns`,
    );
  }

  /** Charges for an operation that reads whole strings but does not look into lists or objects. */
  chargeTexts(values: readonly unknown[]): void {
    for (const it of values) {
      if (typeof it === "string" || it instanceof Uint8Array) this.charge(it.length / charactersPerStep);
    }
  }

  /** Charges for an operation that visits every part of a value. */
  chargeDeep(value: unknown): void {
    this.charge(1);
    this.chargeTexts([value]);
    if (isCelList(value)) for (const it of value) this.chargeDeep(it);
    if (isCelMap(value)) for (const it of value.values()) this.chargeDeep(it);
  }

  /** CEL's `matches`. */
  matches(text: string, pattern: string): boolean {
    this.charge((1 + text.length / charactersPerStep) * (1 + pattern.length / charactersPerStep));
    let matcher = this.#patterns.get(pattern);
    if (matcher === undefined) {
      this.charge(estimatePatternSize(pattern) * patternSteps);
      matcher = this.#compile(pattern);
      this.#patterns.set(pattern, matcher);
    }
    return matcher.test(text);
  }

  /**
   * Compiles a pattern that charges for each state: RE2 builds states on demand, and that is nearly all of its cost. The state
   * limit is removed, because beyond it RE2 switches to a much slower method.
   */
  #compile(pattern: string): RE2JS {
    const matcher = RE2JS.compile(pattern);
    const { dfa } = matcher.re2();
    const getState = dfa.getState.bind(dfa);
    const resolveEmptyWidth = dfa.resolveEmptyWidth.bind(dfa);
    dfa.stateLimit = Infinity;
    dfa.getState = (positions) => {
      this.charge(patternStateSteps + positions.length);
      return getState(positions);
    };
    dfa.resolveEmptyWidth = (positions, context) => {
      this.charge((3 + positions.length / 2) / 4);
      return resolveEmptyWidth(positions, context);
    };
    return matcher;
  }
}
