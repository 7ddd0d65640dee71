import { falseDeployedTable } from "./false-deployed.ts";

/** `node test/stories/replay/truth/count.ts` prints the table that README.md shows. */
process.stdout.write(`${await falseDeployedTable()}\n`);
