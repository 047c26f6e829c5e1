/**
 * Names a finding by the route that the application declares. The traffic alone shows that `7` in `/ponds/7` is a
 * parameter, but not that `lily` in `/ponds/lily` is one.
 */
import { maskText } from '../../base/os/secrets.ts';
import type { RacePlan } from '../plan/services.ts';
import type { RecordedFinding } from './finding.ts';

/** Turns `POST /ponds/lily/visits` into `POST /ponds/?/visits`, and returns an unknown route as it is. */
export type RouteDeclarer = (route: string) => string;

const ROUTE_IN_KEY = /(?<=^\w+ )[A-Z]+ \/[^ #]*/;

/** The keys that 0.5.0 printed, with the values of the flow, still accept the finding. */
export function withDeclaredRoute(finding: RecordedFinding, declare: RouteDeclarer): RecordedFinding {
  const { key, widerKeys } = finding;
  const [route] = ROUTE_IN_KEY.exec(key) ?? [];
  if (route === undefined || declare(route) === route) return finding;
  const rename = (text: string): string => text.replace(ROUTE_IN_KEY, declare);
  return {
    ...finding,
    key: rename(key),
    widerKeys: [key, ...widerKeys, ...widerKeys.map(rename)],
    declaredRoute: maskText(declare(route)),
  };
}

/** The scenario of a finding lies in another folder than the description, so it states its one route. */
export function createSavedDeclarer({ declaredRoute = '' }: RacePlan): RouteDeclarer {
  const declared = declaredRoute.split('/');
  return (route) => {
    const masked = route.split('/').map((segment, index) => (declared[index] === '?' ? '?' : segment));
    return masked.join('/') === declaredRoute ? declaredRoute : route;
  };
}
