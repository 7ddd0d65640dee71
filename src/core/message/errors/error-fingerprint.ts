import { stripPodCounts } from "../../released/pod-cause.ts";

const anyName = "*";

/** The resource that an error is about. One that it only misses, as in `secret "db" not found`, belongs to the cause. */
const resources = [
  /(?<=(?:^|: |; )[A-Z]\w{1,62} |for object |resource [A-Z]\w{1,62}\/)[-a-z0-9]{1,63}\/[-a-z0-9.]+/g,
  /(?<= )[-a-z0-9]{1,63}\/[-a-z0-9.]+(?= \[)/g,
  /(?<=\w ")[-a-z0-9.]+(?=" (?:is invalid|is forbidden|with kind|has timed out))/g,
  /(?<=(?:^|: |; )[A-Z][\w.]{1,253} ")[-a-z0-9.]+(?=": )/g,
];

const chartFetch = /failed to (?:add directory for chart|resolve URL of)|downloading OCI chart|retrieving file from /;

/** What a failed fetch says of its chart: the folder, the name and the version, also as the path of an address. */
const chartParts = [
  /(?<=^|; )[-\w./]+: (?=failed |downloading |retrieving )/g,
  /(?<=reading resources for ")[^"]+/g,
  /(?<=loading directory )\S+, \S+/g,
  /(?<= (?:chart|version)=)\S+/g,
  /\/(?<=:\/\/[^\s/]{1,260}\/)[^\s"]*/g,
];

/** A host without a dot, which may be called as an app is, or else a word as the group. */
const hostOrWord = /(?::\/\/|\blookup |\bdial tcp )[-\w.]+|([-\w]+(?:\.[-\w]+)*)/g;

/** What precedes a name. Elsewhere, a part of an app's name is a plain word: `memory` says nothing of the app memory-cache. */
const beforeName = /(?:^|["'`/=([]|[:;] |\b(?:[Cc]ontainer|[Pp]od|image|chart|release|bundle|Deployment|Job) )$/;
const beforeNameMax = 16;

/** A digest, or a suffix that Kubernetes generates, which has no vowels. */
const digest = /^(?=\d*[a-f])[\da-f]{7,}$/;
const generated = /^[bcdfghj-np-tv-xz24-9]{5,10}$/;

/**
 * A key that is equal for errors that differ only in the names of apps, resources and Pods, in hashes, and in counts of Pods.
 * `names` are those of the apps. Their parts count too, because the app shop-cart may call its Deployment cart. The error may be
 * Fleet's whole message or its `summarizeError`, but these two have different keys.
 */
export function fingerprintError(error: string, names: readonly string[]): string {
  const wholeNames = new Set(names);
  const nameParts = new Set(names.flatMap((it) => it.split(/[-/]/)));
  const withoutChart = chartFetch.test(error) ? chartParts.reduce((rest, it) => rest.replaceAll(it, ""), error) : error;
  const text = stripPodCounts(resources.reduce((rest, it) => rest.replaceAll(it, anyName), withoutChart));
  return text.replaceAll(hostOrWord, (found, word: string | undefined, index: number) => {
    if (word === undefined || /^\d+$|\./.test(word)) return found;
    if (wholeNames.has(word) || digest.test(word)) return anyName;
    const mayBeName = word.includes("-") || beforeName.test(text.slice(Math.max(0, index - beforeNameMax), index));
    return mayBeName ? maskName(word, nameParts) : word;
  });
}

/** `*-config` for shop-cart-config, and `*` for the Pod cart-bb87d9565-zwq8j. */
function maskName(name: string, nameParts: ReadonlySet<string>): string {
  return name
    .split("-")
    .map((it, index) => (nameParts.has(it) || digest.test(it) || (index > 0 && generated.test(it)) ? anyName : it))
    .filter((it, index, all) => it !== anyName || all[index - 1] !== anyName)
    .join("-");
}
