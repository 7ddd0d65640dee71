import { stripPodCounts } from "../../released/pod-cause.ts";

const anyName = "*";

/**
 * The resource that an error is about. A missing resource, as in `secret "db" not found`, is part of the cause and is not
 * matched.
 */
const resources = [
  /(?<=(?:^|: |; )[A-Z]\w{1,62} |for object |resource [A-Z]\w{1,62}\/)[-a-z0-9]{1,63}\/[-a-z0-9.]+/g,
  /(?<= )[-a-z0-9]{1,63}\/[-a-z0-9.]+(?= \[)/g,
  /(?<=\w ")[-a-z0-9.]+(?=" (?:is invalid|is forbidden|with kind|has timed out))/g,
  /(?<=(?:^|: |; )[A-Z][\w.]{1,253} ")[-a-z0-9.]+(?=": )/g,
];

const chartFetch = /failed to (?:add directory for chart|resolve URL of)|downloading OCI chart|retrieving file from /;

/** The parts of a failed fetch that identify the chart: the folder, the name and the version, including the path of a URL. */
const chartParts = [
  /(?<=^|; )[-\w./]+: (?=failed |downloading |retrieving )/g,
  /(?<=reading resources for ")[^"]+/g,
  /(?<=loading directory )\S+, \S+/g,
  /(?<= (?:chart|version)=)\S+/g,
  /\/(?<=:\/\/[^\s/]{1,260}\/)[^\s"]*/g,
];

/** Matches a host, so that a hostname without a dot is not mistaken for an app's name. Otherwise captures a word. */
const hostOrWord = /(?::\/\/|\blookup |\bdial tcp )[-\w.]+|([-\w]+(?:\.[-\w]+)*)/g;

/**
 * What precedes a name. Elsewhere, a part of an app's name is an ordinary word: `memory` does not refer to the app memory-cache.
 */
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
    // Hosts, numbers and words with a dot are kept.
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
