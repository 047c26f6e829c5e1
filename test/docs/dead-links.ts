import { existsSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, normalize } from 'node:path';
import { isOfDeletedProduct } from '../products.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import { anchorsIn, linksIn } from './markdown.ts';

/** What is wrong with the links of a page, each with its line. */
export function deadLinks(path: string, page: string, root = repositoryRoot): readonly string[] {
  return linksIn(page).flatMap(({ target, line }) => {
    if (/^[a-z]+:/.test(target)) return [];
    const [file = '', anchor] = target.split('#');
    const to = file === '' ? path : normalize(join(dirname(path), file));
    if (isOfDeletedProduct(to, (folder) => existsSync(join(repositoryRoot, folder)))) return [];
    if (!existsSync(join(root, to))) return [`${path}:${line} ${target}: there is no ${to}`];
    if (anchor === undefined || statSync(join(root, to)).isDirectory()) return [];
    const anchors = anchorsIn(to === path ? page : readFileSync(join(root, to), 'utf8'));
    return anchors.has(anchor) ? [] : [`${path}:${line} ${target}: ${to} has no such heading`];
  });
}
