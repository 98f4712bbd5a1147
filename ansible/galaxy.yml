---
namespace: weft
name: weft
version: 0.9.0
readme: README.md
authors: [Weft]
description: Joins machines into one encrypted network that no server runs
license: [Apache-2.0]
tags: [networking, linux, security]
build_ignore: [test, ansible.cfg, .ansible-lint, hosts.yml, "*.recovery-phrase"]
