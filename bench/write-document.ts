import { readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { sizingRows } from "./sizing.ts";
import { cellsOf, type Report } from "./table.ts";

/**
 * Writes a bench report into the documents, between their markers. The figures for sizing go to docs/reference/performance.md,
 * and the others to bench/figures.md, so that each appears only once.
 * Usage: node bench/write-document.ts REPORT.json
 */
const marks = /<!-- bench -->\n[\s\S]*<!-- \/bench -->/;

const [path] = process.argv.slice(2);
if (path === undefined) throw new Error("Name the report that `npm run bench -- --json REPORT.json` wrote.");
const { machine, results } = JSON.parse(readFileSync(path, "utf8")) as Report;
const machineText = `Measured with Node ${machine.node} on ${machine.cores} cores (${machine.processor}).`;

write("../docs/reference/performance.md", [sizingTable(), machineText]);
write("figures.md", [machineText, ...results.map(sectionOf)]);

function write(name: string, parts: readonly string[]): void {
  const file = resolve(import.meta.dirname, name);
  const document = readFileSync(file, "utf8");
  if (!marks.test(document)) throw new Error(`${file} must have <!-- bench --> … <!-- /bench -->`);
  writeFileSync(
    file,
    document.replace(marks, () => `<!-- bench -->\n\n${parts.join("\n\n")}\n\n<!-- /bench -->`),
  );
}

function sizingTable(): string {
  const rows = sizingRows.map(({ figure, what, label }) => {
    const measure = results.find((it) => it.name === figure)?.result.measures.find((it) => it.what === what);
    if (measure === undefined) throw new Error(`${path} lacks "${what}" of the figure ${figure}. Add that figure to --only.`);
    return `| ${label} | ${cellsOf(measure)[1]} |`;
  });
  return ["| Measurement | Result |", "|---|--:|", ...rows].join("\n");
}

function sectionOf({ name, title, result }: Report["results"][number]): string {
  const { setting, measures } = result;
  const others = measures.filter(({ what }) => !sizingRows.some((it) => it.figure === name && it.what === what));
  const rows = others.map(cellsOf).map((cells) => `| ${cells.slice(0, 3).join(" | ")} |`);
  return [`## ${title}`, `${setting}.`, ["| | measured | floor |", "|---|--:|--:|", ...rows].join("\n")].join("\n\n");
}
