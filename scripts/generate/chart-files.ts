import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse, parseDocument, stringify } from "yaml";
import manifest from "../../package.json" with { type: "json" };
import { type ChartValue, describeSchema, readChartValues, type ValuesSchema } from "./chart-values.ts";
import { customResources } from "./resources.ts";
import { tableRow } from "./table-row.ts";

const read = (path: string) => readFileSync(join(import.meta.dirname, "../..", path), "utf8");

/** The chart's files that have generated parts: path from the repository's root, and text. Their other parts stay as they are. */
export function chartFiles(): readonly (readonly [string, string])[] {
  const values = readChartValues(read("deploy/chart/values.yaml"));
  const updates: Readonly<Record<string, (text: string) => string>> = {
    "deploy/chart/Chart.yaml": withCatalogFields,
    "deploy/chart/README.md": (text) => withTable(text, values),
    "deploy/chart/values.schema.json": (text) => withDescriptions(text, values),
  };
  return Object.entries(updates).map(([path, update]) => [path, update(read(path))]);
}

function withCatalogFields(text: string): string {
  const chart = parseDocument(text);
  // The logo is embedded, because the project has no URL from which a file could be served.
  const logo = Buffer.from(read("src/commands/board/browser/icon.svg").trim());
  chart.set("icon", `data:image/svg+xml;base64,${logo.toString("base64")}`);
  const crds = customResources.map(({ kind, plural, description }) => {
    return { kind, version: "v1alpha1", name: `${plural}.signalman.dev`, displayName: kind, description };
  });
  const annotations = { category: "integration-delivery", license: manifest.license, crds: stringify(crds, { lineWidth: 0 }) };
  for (const [name, value] of Object.entries(annotations)) chart.setIn(["annotations", `artifacthub.io/${name}`], value);
  return chart.toString({ lineWidth: 0, flowCollectionPadding: false });
}

function withTable(text: string, values: readonly ChartValue[]): string {
  const rows = values.flatMap(({ path, description, default: value }) => {
    const isGroup = values.some((it) => it.path.startsWith(`${path}.`));
    // A group gets a row only if users may add fields that have no row of their own.
    if (isGroup && path !== "podSecurityContext") return [];
    const shown = JSON.stringify(value);
    return [tableRow([`\`${path}\``, shown.length > 50 ? "see values.yaml" : `\`${shown}\``, description])];
  });
  const table = [tableRow(["Value", "Default", "Description"]), "|---|---|---|", ...rows].join("\n");
  return text.replace(/(?<=<!-- values -->\n)[^]*(?=<!-- \/values -->)/, () => `${table}\n`);
}

function withDescriptions(text: string, values: readonly ChartValue[]): string {
  const { unsupported } = parse(read("deploy/chart/files/other-values.yaml")) as {
    unsupported: Record<string, { remedy: string }>;
  };
  const descriptions = new Map([
    ...values.map((it) => [it.path, it.description] as const),
    ...Object.entries(unsupported).map(([path, { remedy }]) => [path, `Not supported. ${remedy}`] as const),
  ]);
  const json = JSON.stringify(describeSchema(JSON.parse(text) as ValuesSchema, descriptions), null, 2);
  // The formatter writes a list of scalars on one line.
  return `${json.replaceAll(/\[\n\s*([^[\]{}]*?)\n\s*\]/g, (_, items: string) => `[${items.replaceAll(/\n\s*/g, " ")}]`)}\n`;
}
