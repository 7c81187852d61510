"""Runs a scenario on a real Kafka cluster. tests/reality/record is the command."""
