/** What a webhook receiver stores. Delivery is at least once, so it accepts each `webhook-id` once, as the docs advise. */
export class Inbox {
  readonly bodies: string[] = [];
  readonly #ids = new Set<string>();

  take(headers: Readonly<Record<string, string>>, body: string): void {
    const id = headers["webhook-id"];
    if (id === undefined) throw new Error(`A webhook came without a webhook-id: ${body.slice(0, 200)}`);
    if (!this.#ids.has(id)) this.bodies.push(body);
    this.#ids.add(id);
  }
}
