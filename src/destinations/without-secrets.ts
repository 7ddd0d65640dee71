import { maskedSecret } from "../secrets/masked-secret.ts";

/** A shorter part of a secret reveals nothing, and could be an ordinary word. */
const partMin = 6;

/** Masks secrets in untrusted text: each whole secret, even inside a word, and each word that is a part of a secret. */
export function withoutSecrets(text: string, secrets: Iterable<string>): string {
  const known = [...secrets].filter((it) => it !== "").toSorted((one, other) => other.length - one.length);
  const whole = known.reduce((left, secret) => left.replaceAll(secret, maskedSecret), text);
  return whole.replaceAll(/[^\s"'`,;:(){}[\]<>/?&=]+/g, (word) => {
    return word.length >= partMin && known.some((it) => it.includes(word)) ? maskedSecret : word;
  });
}
