/**
 * A worker thread that receives modules by path and returns them without types. It uses Node's own type stripping, like every
 * module of this repository.
 */
import { stripTypeScriptTypes } from "node:module";
import { parentPort, workerData } from "node:worker_threads";

const modules = Object.entries(workerData as Readonly<Record<string, string>>);
// oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread's port has no origins
parentPort?.postMessage(Object.fromEntries(modules.map(([path, text]) => [path, stripTypeScriptTypes(text)])));
