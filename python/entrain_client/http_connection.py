"""Sends the requests of the control API. The token goes only to the given nodes, with TLS or within this machine."""

import http.client
import ipaddress
import json
import socket
import ssl
import urllib.error
import urllib.parse
import urllib.request
from email.message import Message
from typing import Callable, Iterable, Mapping, Optional, Set

from .command import EntrainError
from .record import Record

_TIMEOUT_S = 30


class NoNodeAnswersError(EntrainError):
    """No node of the cluster can be reached at the moment."""


class _OtherReleaseError(OSError):
    """A node has another release than this client."""


class _NoRedirects(urllib.request.HTTPRedirectHandler):
    """Python would send the token to any address that a redirect names."""

    def redirect_request(self, *_: object) -> None:
        raise EntrainError("the server redirects the request, which no node does; give the address of a node")


class Connection:
    """Tries the nodes one after the other until one answers, and a silent one twice. The one that has answered last comes first."""

    def __init__(self, addresses: Iterable[str], token: str, context: Optional[ssl.SSLContext], insecure: bool) -> None:
        self.addresses = [address.strip().rstrip("/") for address in addresses]
        self.token = token
        self.insecure = insecure
        self._openers = {address: _opener(address, context, insecure) for address in self.addresses}
        self._same_release: Set[str] = set()
        self._answered = False

    def send(self, method: str, path: str, headers: Mapping[str, str], data: Optional[bytes]) -> Record:
        """Returns the JSON of the response. ``path`` is relative to /api/v1."""
        headers = {"Authorization": f"Bearer {self.token}", **headers}
        problems = []
        other_releases = 0
        attempts = list(self.addresses)
        for address in attempts:
            try:
                if method != "GET" and address not in self._same_release:  # a node of another release must not change anything
                    self._open(address, urllib.request.Request(f"{address}/health/live")).close()
                with self._open(address, urllib.request.Request(f"{address}/api/v1/{path}", data, headers, method=method)) as response:
                    answer: Record = json.load(response, object_hook=Record)
            except urllib.error.HTTPError as e:
                if e.code < 500:
                    raise EntrainError(_detail(e)) from None
                problems.append(f"{address}: {_detail(e)}")
            except (OSError, ValueError, http.client.HTTPException) as e:
                if isinstance(e, socket.timeout) and attempts.count(address) == 1:
                    attempts.append(address)  # a firewall may have forgotten the connection, so a new one may work
                else:
                    problems.append(f"{address}: {getattr(e, 'reason', None) or e}")
                    other_releases += isinstance(e, _OtherReleaseError)
            else:
                self.addresses.remove(address)
                self.addresses.insert(0, address)
                self._answered = True
                return answer
        if other_releases and (not self._answered or other_releases == len(self.addresses)):
            raise EntrainError(
                f"this client has release {_release()}, and needs nodes of the same release: {'; '.join(problems)}; "
                "install the release of the nodes, or update them")
        raise NoNodeAnswersError("no node answers: " + "; ".join(problems))

    def _open(self, address: str, request: urllib.request.Request) -> http.client.HTTPResponse:
        try:
            response: http.client.HTTPResponse = self._openers[address].open(request, timeout=_TIMEOUT_S)
        except urllib.error.HTTPError as e:
            if e.code == 404 or "Entrain-Release" in e.headers:  # errors of the HTTP server itself name no release
                self._require_same_release(address, e.headers, e.close)
            raise
        self._require_same_release(address, response.headers, response.close)
        return response

    def _require_same_release(self, address: str, headers: Message, close: Callable[[], None]) -> None:
        """Classes that were not packaged have no release number, and go with any release."""
        release = headers.get("Entrain-Release")
        if release not in (_release(), "(development)"):
            close()
            self._same_release.discard(address)
            raise _OtherReleaseError("is a node of an earlier release, or no node" if release is None else f"has release {release}")
        self._same_release.add(address)


def _opener(address: str, context: Optional[ssl.SSLContext], insecure: bool) -> urllib.request.OpenerDirector:
    """Checks an address without a connection or a name lookup. Only connections with TLS to other machines may use a proxy."""
    try:
        url = urllib.parse.urlsplit(address)
    except ValueError:
        url = None
    if url is None or url.scheme not in ("http", "https") or not url.hostname or "@" in url.netloc:
        raise EntrainError(f"url = {address!r}: must be http://HOST:PORT or https://HOST:PORT")
    tls, loopback = url.scheme == "https", _is_loopback(url.hostname)
    if not (tls or loopback or insecure):
        raise EntrainError(
            f"{address}: the token and your data would cross the network unencrypted; use https://, or 127.0.0.1 for a node on this "
            "machine. If the nodes run with --insecure in a network that you trust, add insecure=True, or set ENTRAIN_INSECURE=1")
    proxies = urllib.request.ProxyHandler(None if tls and not loopback else {})
    return urllib.request.build_opener(proxies, _NoRedirects(), urllib.request.HTTPSHandler(context=context))


def _is_loopback(host: str) -> bool:
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"


def _release() -> str:
    from . import __version__  # the package defines it after it has imported this module

    return __version__


def _detail(error: urllib.error.HTTPError) -> str:
    text = error.read().decode(errors="replace")
    try:
        return str(json.loads(text)["detail"])
    except (ValueError, KeyError, TypeError):
        return text or f"status {error.code}"
