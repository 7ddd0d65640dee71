import type { Fetch } from "../../../src/http/guarded-fetch.ts";
import type { Settings } from "../../../src/settings/settings.ts";

/** A repository whose branch main has moved from `before` to `merged` by a pull request, and the settings for reporting to it. */
export interface MergedRepository {
  readonly url: string;
  readonly before: string;
  readonly merged: string;
  readonly settings: Partial<Settings>;
  /** The function that sends requests to the host; the global fetch by default. */
  readonly fetch?: Fetch;
  /** The fields of a destination of each kind, other than `name`. */
  readonly destinations: Readonly<Record<string, object>>;
  /**
   * What the host shows for the GitRepo of this name, by the kinds of `destinations`: the states of its marks on `merged`, oldest
   * first, and the texts of its comments. It is read without the product's code.
   */
  shown(name: string): Promise<Readonly<Record<string, readonly string[]>>>;
  close(): Promise<unknown>;
}
