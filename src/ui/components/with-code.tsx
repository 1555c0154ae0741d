/** Shows the parts of a text between backticks as code. */
export const withCode = (text: string) =>
  text.split('`').map((piece, index) => (index % 2 ? <code>{piece}</code> : piece));
