import { shell } from "./cluster.ts";

/** The releases to upgrade from. Their manifests and images come from git, so a shallow clone skips their tests. */
export const first = "de42d83";
/** The last release whose recipes use no presets. It needs no image, because only its recipes are read. */
export const beforePresets = "9134bb0e";
export const latest = "53494d81";

const checks = [first, beforePresets, latest].map((it) => `git cat-file -e ${it}^{commit}`);
export const isKnown = (await shell(`${checks.join(" && ")} && echo known || true`)) !== "";
export const imageOf = (release: string) => `registry.example.com/signalman:release-${release}`;
