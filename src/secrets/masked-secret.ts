/** Replaces every secret, and every value derived from one, when requests are shown and not sent (`render`, `replay`). */
export const maskedSecret = "***";
