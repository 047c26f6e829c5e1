/** Makes readable what the user's files refer to outside of the project; see outside.c. */
#pragma once

/** @param target of the link at `path` of the view, in PATH_MAX bytes. It is rewritten if it would lead astray. */
void expose_link_target(const char *path, char *target);

/** Shows a real file or folder at its own path, if one of the host's own folders would hide it. */
void expose_path(const char *real);
