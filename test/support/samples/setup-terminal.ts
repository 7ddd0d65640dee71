import { Writable } from "node:stream";

/** Collects the output of a running `setup`, and signals when it prints the URL of its page. */
export class Terminal extends Writable {
  text = "";
  readonly #page = Promise.withResolvers<string>();

  override _write(chunk: unknown, _: BufferEncoding, done: () => void): void {
    this.text += String(chunk);
    const [, url] = /^Open (\S+)/m.exec(this.text) ?? [];
    if (url !== undefined) this.#page.resolve(url);
    done();
  }

  get page(): Promise<string> {
    return this.#page.promise;
  }
}
