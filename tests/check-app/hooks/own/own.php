<?php
$isOwn = true;
