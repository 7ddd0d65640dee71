import type { ShownRequest } from "../assumed-io.ts";
import { titleOf, type Trial } from "./trial.ts";

/** As a block of an `.http` file. `comments` are whole lines. */
export function shownRequest({ method, url, headers, body, isFollowUp }: ShownRequest, trial: Trial, comments = ""): string {
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\n`);
  return `### ${titleOf(trial)}${isFollowUp === true ? ", follow-up" : ""}\n${comments}${method} ${url}\n${lines.join("")}\n${body}${body === "" ? "" : "\n"}\n`;
}
