import type { SyntaxNode } from '@lezer/common';
import { parser } from '@prometheus-io/lezer-promql';

interface Labels {
  /** Possible labels of the result. */
  readonly labels: ReadonlySet<string>;
  /** Errors: syntax, unknown families, and labels that a family does not have. */
  readonly problems: readonly string[];
}

/** Derives the labels of an expression's result from its selectors. */
export function labelsOf(expression: string, families: ReadonlyMap<string, ReadonlySet<string>>): Labels {
  const problems: string[] = [];
  const text = (node: SyntaxNode) => expression.slice(node.from, node.to);
  const all = (node: SyntaxNode) => union(childrenOf(node).map(visit));

  const visit = (node: SyntaxNode): ReadonlySet<string> => {
    if (node.type.isError) problems.push(`syntax: "${expression.slice(node.from, node.from + 20)}" at ${node.from}`);
    if (node.name === 'VectorSelector') return selector(node);
    if (node.name === 'AggregateExpr') return aggregate(node);
    if (node.name === 'BinaryExpr') return binary(node);
    if (node.name === 'FunctionCall') return call(node);
    return all(node);
  };

  const selector = (node: SyntaxNode): ReadonlySet<string> => {
    all(node);
    const matched = namesIn(node.getChild('LabelMatchers'), text).filter((label) => label !== '__name__');
    return union(seriesOf(node, text).map((name) => family(name || text(node), matched)));
  };

  const family = (name: string, matched: readonly string[]): ReadonlySet<string> => {
    const known = families.get(name);
    const missing = matched.filter((label) => known && !known.has(label));
    problems.push(
      ...(known ? [] : [`there is no series ${name}`]),
      ...missing.map((label) => `${name} has no label ${label}`),
    );
    return known ?? new Set(matched);
  };

  const aggregate = (node: SyntaxNode): ReadonlySet<string> => {
    const modifier = node.getChild('AggregateModifier');
    const inner = all(node);
    const named = namesIn(modifier?.getChild('GroupingLabels') ?? null, text);
    if (/^(topk|bottomk)/.test(text(node))) return inner;
    if (modifier?.getChild('Without')) return new Set([...inner].filter((label) => !named.includes(label)));
    for (const label of named) if (!inner.has(label)) problems.push(`by (${label}): nothing inside has it`);
    return new Set(named);
  };

  const binary = (node: SyntaxNode): ReadonlySet<string> => {
    const operands = childrenOf(node).filter(({ name }) => !/Modifier|Clause/.test(name));
    const sides = operands.map(visit);
    const clause = node.getChild('MatchingModifierClause');
    const [matching = null, included = null] = clause?.getChildren('GroupingLabels') ?? [];
    const operandSides = sides.filter((_, index) => !isOperator(operands[index]?.name ?? ''));
    for (const label of clause?.getChild('On') ? namesIn(matching, text) : []) {
      if (operandSides.some((side) => !side.has(label))) problems.push(`on (${label}): one side lacks it`);
    }
    const [left = new Set<string>()] = operandSides;
    // The right side of these operators only selects series. With `group_left`, it adds the named labels.
    if (node.getChild('And') ?? node.getChild('Unless')) return left;
    return clause?.getChild('GroupLeft') ? new Set([...left, ...namesIn(included, text)]) : union(sides);
  };

  const call = (node: SyntaxNode): ReadonlySet<string> => {
    const name = node.firstChild ? text(node.firstChild) : '';
    const inner = all(node);
    if (name === 'absent' || name === 'absent_over_time') return new Set();
    if (name !== 'label_replace' && name !== 'label_join') return inner;
    const strings = (node.getChild('FunctionCallBody')?.getChildren('StringLiteral') ?? []).map(unquoted(text));
    const [target = '', , ...rest] = strings;
    const origins = name === 'label_join' ? rest : rest.slice(0, 1);
    const missing = origins.filter((origin) => origin !== '' && !inner.has(origin));
    problems.push(...missing.map((origin) => `${name}: nothing inside has ${origin}`));
    return new Set([...inner, target]);
  };

  const labels = visit(parser.parse(expression).topNode);
  return { labels, problems };
}

const childrenOf = (node: SyntaxNode): SyntaxNode[] => {
  const children: SyntaxNode[] = [];
  for (let child = node.firstChild; child; child = child.nextSibling) children.push(child);
  return children;
};

const union = (sets: readonly ReadonlySet<string>[]): ReadonlySet<string> => new Set(sets.flatMap((set) => [...set]));

const isOperator = (name: string): boolean =>
  /^(Add|Sub|Mul|Div|Mod|Pow|Eql|EqlSingle|Neq|Gtr|Gte|Lss|Lte|And|Or|Unless|Atan2)$/.test(name);

function namesIn(node: SyntaxNode | null, text: (node: SyntaxNode) => string): string[] {
  if (!node) return [];
  const names = node.name === 'LabelName' ? [text(node)] : [];
  return [...names, ...childrenOf(node).flatMap((child) => namesIn(child, text))];
}

/** Families of a selector: one, or all names of `{__name__=~"(a|b)_(c|d)_rest"}`, which must exist. */
export function seriesOf(selector: SyntaxNode, text: (node: SyntaxNode) => string): readonly string[] {
  const identifier = selector.getChild('Identifier');
  if (identifier) return [text(identifier)];
  const [, pattern = ''] = /__name__=~"([\w|()]+)"/.exec(text(selector)) ?? [];
  const parts = pattern.split(/[()]/).map((part) => part.split('|'));
  return parts.reduce((names, choices) => names.flatMap((name) => choices.map((choice) => name + choice)), ['']);
}

const unquoted = (text: (node: SyntaxNode) => string) => (node: SyntaxNode) => text(node).slice(1, -1);

/** Whether the node follows `and` or `unless`, and so only filters. */
export function isRightOfSet({ from, parent }: SyntaxNode): boolean {
  const isSet = parent?.name === 'BinaryExpr' && (parent.getChild('And') ?? parent.getChild('Unless'));
  return Boolean(isSet) && parent?.firstChild?.from !== from;
}
