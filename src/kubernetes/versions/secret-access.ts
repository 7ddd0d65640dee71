import { entriesSync } from "tar";
import { type SecretAccess, secretAccesses } from "../../core/fleet/bundle-record.ts";
import { listHelmOptions } from "../../core/fleet/helm-values.ts";
import type { BundleContent } from "../../core/fleet/project-bundle.ts";
import { type RawObject, toArray, toObject } from "../../core/fleet/raw-value.ts";
import { decodeResource } from "./bundle-files.ts";
import { mayCallFunction } from "./template-calls.ts";

/** Several times the size of the largest common charts, which consist mostly of CRDs. */
const unpackedBytesMax = 33_554_432;
/** CRDs compress to about a thirtieth. */
const maxDecompressionRatio = 200;
const tarHeaderBytes = 512;

// Helm also accepts archives that were written with backslashes. Fleet renders `templates/` even without a Chart.yaml.
const templatePath = /(?:^|[/\\])templates[/\\]/;
const subchartArchivePath = /(?:^|[/\\])charts[/\\][^/\\]+\.tgz$/;
const chartPath = /(?:^|\/)Chart\.yaml$/;

interface ChartFile {
  readonly name: string;
  readonly readBytes: () => Buffer;
}

/** Reads whether a Bundle's templates can read a Secret. For a caller that needs errors, but no versions. Never throws. */
export function readSecretAccess(bundle: RawObject): Pick<BundleContent, "secretAccess"> {
  const spec = toObject(bundle["spec"]);
  if (!Array.isArray(spec["resources"])) return { secretAccess: readRecordedAccess(toObject(spec["resources"])) };
  try {
    return { secretAccess: inspectFiles(spec) };
  } catch {
    return { secretAccess: "possible" };
  }
}

/** A recording has the result instead of the files. One from 0.6.0 or earlier shows only whether there is a chart. */
function readRecordedAccess({ secretAccess, count, versions }: RawObject): SecretAccess {
  if (secretAccess !== undefined) return secretAccesses.find((it) => it === secretAccess) ?? "possible";
  const allVersions = Object.values(toObject(versions)).flatMap(toArray);
  const hasChart = allVersions.some((it) => toObject(it)["kind"] === "chart");
  return count && !hasChart ? "none" : "possible";
}

/** Throws if a file that matters is broken or too large. */
function inspectFiles(spec: RawObject): SecretAccess {
  const files = new ChartFiles().list(toArray(spec["resources"]).map(toObject));
  if (namesChart(spec) && !files.some((it) => chartPath.test(it.name))) return "possible";

  const templates = files.filter((it) => templatePath.test(it.name)).map(readText);
  if (templates.some((it) => mayCallFunction(it, "lookup"))) return "possible";
  if (!templates.some((it) => mayCallFunction(it, "tpl"))) return "none";

  // `tpl` can render any value, and any file of the chart.
  const others = files.filter((it) => !templatePath.test(it.name));
  return others.some((it) => mayCallFunction(readText(it), "lookup")) ? "possible" : "throughValues";
}

function namesChart(spec: RawObject): boolean {
  return listHelmOptions(spec).some(({ chart, repo }) => Boolean(chart || repo));
}

function readText(file: ChartFile): string {
  return file.readBytes().toString();
}

/** Lists a Bundle's files, with the contents of packed subcharts in place of their archives. */
class ChartFiles {
  #bytesLeft = unpackedBytesMax;

  list(resources: readonly RawObject[]): readonly ChartFile[] {
    return resources.flatMap((it) => this.#expand({ name: String(it["name"]), readBytes: () => this.#decode(it) }));
  }

  #decode(resource: RawObject): Buffer {
    const bytes = decodeResource(resource, this.#bytesLeft);
    this.#spend(bytes.length);
    return bytes;
  }

  #expand(file: ChartFile): readonly ChartFile[] {
    if (!subchartArchivePath.test(file.name)) return [file];
    const files: ChartFile[] = [];
    for (const entry of entriesSync(file.readBytes(), { strict: true, maxDecompressionRatio })) {
      this.#spend(tarHeaderBytes + entry.size);
      const bytes = Buffer.from(entry.arrayBuffer());
      files.push(...this.#expand({ name: entry.path, readBytes: () => bytes }));
    }
    return files;
  }

  #spend(bytes: number): void {
    this.#bytesLeft -= bytes;
    if (this.#bytesLeft < 0) throw new Error("the Bundle is too large to inspect");
  }
}
