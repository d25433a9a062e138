# Skips formatting the generated code.
post_hooks: []
