"""FIRST has just been rotated, and SECOND is its successor."""

from datetime import timedelta

from django.contrib.auth.models import User
from django.utils import timezone
from oauth2_provider.models import AccessToken, Application, RefreshToken

user = User.objects.create_user("ann")
application = Application.objects.create(
    client_id="app", client_type="public", authorization_grant_type="password", user=user
)
owner = {"user": user, "application": application}
now = timezone.now()
first = RefreshToken.objects.create(token="FIRST", revoked=now, **owner)
access = AccessToken.objects.create(
    token="ACCESS",
    expires=now + timedelta(days=1),
    scope="read",
    source_refresh_token=first,
    **owner,
)
RefreshToken.objects.create(token="SECOND", access_token=access, **owner)
