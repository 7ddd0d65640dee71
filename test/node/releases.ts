import { shell } from "./cluster.ts";

/** The releases to upgrade from. Their manifests and images come from git, so a shallow clone skips their tests. */
export const first = "de42d83";
/** The last release whose chart has no value `recommended`. */
export const beforeRecommended = "6f65138b";
/** The last release whose README installs with `recommended=true`. */
export const beforeByApp = "fc2e82b8";
export const latest = "53612ba6";

const checks = [first, beforeRecommended, beforeByApp, latest].map((it) => `git cat-file -e ${it}^{commit}`);
export const isKnown = (await shell(`${checks.join(" && ")} && echo known || true`)) !== "";
export const imageOf = (release: string) => `registry.example.com/signalman:release-${release}`;
