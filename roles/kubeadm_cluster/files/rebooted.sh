#!/bin/sh
wait_for_components
