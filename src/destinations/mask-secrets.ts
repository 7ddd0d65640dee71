import { escapeTemplateValue } from "../core/template/escaping.ts";
import { maskedSecret } from "../secrets/masked-secret.ts";

/** A shorter part of a secret reveals nothing, and could be an ordinary word. */
const partLengthMin = 6;

/** Masks secrets in untrusted text: each whole secret, even inside a word, and each word that is a part of a secret. */
export function maskKnownSecrets(text: string, secrets: Iterable<string>): string {
  // A receiver can repeat a secret as it was encoded in a form or in JSON.
  const forms = [...secrets].flatMap((it) => [it, escapeTemplateValue("url", it), escapeTemplateValue("json", it)]);
  const known = forms.filter((it) => it !== "").toSorted((one, other) => other.length - one.length);
  const masked = known.reduce((result, secret) => result.replaceAll(secret, maskedSecret), text);
  return masked.replaceAll(/[^\s"'`,;:(){}[\]<>/?&=]+/g, (word) => {
    // Sentence-ending punctuation and an ellipsis are not part of the word.
    const bare = word.replace(/[.…!]{1,3}$/, "");
    return word.length >= partLengthMin && known.some((it) => it.includes(bare)) ? maskedSecret + word.slice(bare.length) : word;
  });
}
