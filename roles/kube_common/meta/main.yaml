tsplay_version: 0.9.0-dev
checks: [kubeSafetyFindings]
