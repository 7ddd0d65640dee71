import { shell } from "./cluster.ts";

/** The releases to upgrade from. Their manifests and images come from git, so a shallow clone skips their tests. */
export const first = "de42d83";
/** The last release whose chart has no value `recommended`. */
export const beforeRecommended = "6f65138b";
export const latest = "fc2e82b8";

const checks = [first, beforeRecommended, latest].map((it) => `git cat-file -e ${it}^{commit}`);
export const isKnown = (await shell(`${checks.join(" && ")} && echo known || true`)) !== "";
export const imageOf = (release: string) => `registry.example.com/signalman:release-${release}`;
