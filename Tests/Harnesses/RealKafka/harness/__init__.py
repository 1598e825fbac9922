"""The code that the runners in the parent directory share."""
